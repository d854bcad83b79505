<configuration>
  <!-- Logs go to stderr, which leaves stdout to the sample. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{20} - %msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- Failures, restarts and dead letters. The samples fail on purpose and print that themselves; keep this logger
       enabled in your own application. -->
  <logger name="dev.casty.events" level="${EVENTS_LEVEL:-off}"/>
  <root level="${LOG_LEVEL:-warn}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
