<!-- Spring Boot's defaults, plus the conversion word "instance" for logging.pattern in application.yml -->
<configuration>
    <conversionRule conversionWord="instance" class="io.coordination.sample.InstanceNameConverter"/>
    <include resource="org/springframework/boot/logging/logback/defaults.xml"/>
    <include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
    <root level="INFO">
        <appender-ref ref="CONSOLE"/>
    </root>
</configuration>
