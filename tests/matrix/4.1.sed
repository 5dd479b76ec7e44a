# Adapts a copy of the tests to Spring Boot 4.1. scripts/matrix runs it with sed -zE.
s#\bNameGenerator\b#ClassNameGenerator#g
