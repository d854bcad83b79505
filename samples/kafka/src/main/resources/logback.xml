<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss} %-5level %logger{20} - %msg%n%ex{short}</pattern>
    </encoder>
  </appender>
  <!-- The clients warn about every connection attempt while the broker is starting. -->
  <logger name="org.apache.kafka.clients" level="error"/>
  <root level="warn">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
