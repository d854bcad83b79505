<!-- Takes precedence over the samples' logback.xml files. Otherwise Logback would warn about duplicates in the
     middle of a sample's output. -->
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
