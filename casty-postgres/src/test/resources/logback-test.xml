<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{20} - %msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- Tests make actors fail on purpose. -->
  <logger name="dev.casty.events" level="off"/>
  <root level="info">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
