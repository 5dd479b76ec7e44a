# Adapts a copy of the tests to Spring Boot 4.2. scripts/matrix runs it with sed -zE.
s#\bClassNameGenerator\b#NameGenerator#g
