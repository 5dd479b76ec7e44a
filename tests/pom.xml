<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.coordination</groupId>
        <artifactId>coordination-parent</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>coordination-tests</artifactId>
    <packaging>pom</packaging>

    <name>Coordination: tests</name>
    <description>Modules that serve only the tests, and are not published</description>

    <modules>
        <module>support</module>
        <module>core</module>
        <module>compatibility</module>
    </modules>

    <properties>
        <maven.install.skip>true</maven.install.skip>
        <maven.deploy.skip>true</maven.deploy.skip>
        <maven.source.skip>true</maven.source.skip>
    </properties>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <skipIfEmpty>true</skipIfEmpty>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>system</id>
            <modules>
                <!-- The longest first. The sample and the checks of the stacks start last, as they need further modules. -->
                <module>system/processes</module>
                <module>system/stacks</module>
                <module>system/tutorial</module>
                <module>system/migrations</module>
                <module>system/kotlin</module>
                <module>system/r2dbc</module>
                <module>system/neighbours</module>
                <module>system/tracing</module>
                <module>system/linkage</module>
                <module>system/sample</module>
            </modules>
        </profile>
    </profiles>
</project>
