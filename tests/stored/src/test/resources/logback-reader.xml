<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n%ex{3}</pattern>
    </encoder>
  </appender>
  <!-- Handlers fail on purpose. -->
  <logger name="dev.casty.events" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
