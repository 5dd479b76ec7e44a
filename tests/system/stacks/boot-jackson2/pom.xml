<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.coordination</groupId>
        <artifactId>coordination-stacks</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>coordination-stack-jackson2</artifactId>
    <packaging>pom</packaging>

    <name>Coordination: stack with Jackson 2</name>
    <description>The first Spring Boot 4, with Jackson 2 in the place of Jackson 3</description>

    <properties>
        <stack.version>4.0.0</stack.version>
    </properties>

    <dependencies>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-starter-websocket</artifactId>
            <exclusions>
                <exclusion>
                    <groupId>org.springframework.boot</groupId>
                    <artifactId>spring-boot-starter-jackson</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>org.springframework.boot</groupId>
            <artifactId>spring-boot-jackson2</artifactId>
        </dependency>
    </dependencies>
</project>
