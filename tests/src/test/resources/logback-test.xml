<!-- Tests make actors fail thousands of times on purpose, so log only unexpected errors. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="dev.casty.events" level="OFF"/>
  <!-- No test uses all actor classes of this module. -->
  <logger name="dev.casty.runtime.durable.spec.DependencyCheck" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
