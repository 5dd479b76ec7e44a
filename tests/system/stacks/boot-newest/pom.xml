<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.coordination</groupId>
        <artifactId>coordination-stacks</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>coordination-stack-newest</artifactId>
    <packaging>pom</packaging>

    <name>Coordination: stack with the newest Spring Boot</name>
    <description>The newest supported Spring Boot, with Jackson 3</description>

    <properties>
        <stack.version>4.2.1</stack.version>
    </properties>
</project>
