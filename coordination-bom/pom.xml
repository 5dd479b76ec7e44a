<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>

    <parent>
        <groupId>io.coordination</groupId>
        <artifactId>coordination-parent</artifactId>
        <version>0.8.0</version>
    </parent>

    <artifactId>coordination-bom</artifactId>
    <packaging>pom</packaging>

    <name>Coordination: BOM</name>
    <description>Keeps the starter, the core and the test kit at one version</description>

    <properties>
        <cyclonedx.skip>true</cyclonedx.skip>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>io.coordination</groupId>
                <artifactId>coordination-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.coordination</groupId>
                <artifactId>coordination-spring-boot-starter</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.coordination</groupId>
                <artifactId>coordination-test</artifactId>
                <version>${project.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <plugins>
            <plugin>
                <!-- Publishes this POM without its parent, whose version of Spring Boot would override the application's -->
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>flatten-maven-plugin</artifactId>
                <version>${flatten-maven-plugin.version}</version>
                <configuration>
                    <flattenMode>ossrh</flattenMode>
                    <pomElements>
                        <dependencyManagement>interpolate</dependencyManagement>
                    </pomElements>
                    <updatePomFile>true</updatePomFile>
                    <outputDirectory>${project.build.directory}</outputDirectory>
                    <flattenedPomFilename>coordination-bom.pom</flattenedPomFilename>
                </configuration>
                <executions>
                    <execution>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>flatten</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>
