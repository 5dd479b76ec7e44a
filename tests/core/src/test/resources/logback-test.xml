<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern></encoder>
  </appender>
  <!-- What it says of faults is expected where faults are injected. -->
  <logger name="io.coordination.lock" level="OFF"/>
  <logger name="io.coordination.causal" level="OFF"/>
  <root level="ERROR"><appender-ref ref="STDOUT"/></root>
</configuration>
