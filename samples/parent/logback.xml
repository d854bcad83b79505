<configuration>
  <!-- What the system has to say goes to stderr: stdout is the sample's own. -->
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{20} - %msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- Failures, restarts, dead letters. The samples fail on purpose and tell of it themselves; a program of yours leaves this on. -->
  <logger name="dev.casty.events" level="${EVENTS_LEVEL:-off}"/>
  <root level="${LOG_LEVEL:-warn}">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
