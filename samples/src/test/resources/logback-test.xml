<!-- Found before the logback.xml of each sample: logback tells of several in the middle of what a sample prints. -->
<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{20} - %msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <logger name="dev.casty.events" level="off"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
