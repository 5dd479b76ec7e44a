<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.coordination</groupId>
        <artifactId>coordination-stacks</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>coordination-stack-oldest</artifactId>

    <name>Coordination: stack with the oldest Spring Boot</name>
    <description>Also has the code of the application, which all stacks run</description>

    <properties>
        <stack.version>3.5.0</stack.version>
        <stack.shedlock.version>6.0.2</stack.shedlock.version>
    </properties>
</project>
