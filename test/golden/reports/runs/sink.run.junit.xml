<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="composite-finality conformance" tests="3" failures="1" errors="1">
  <testsuite name="cases" tests="3" failures="1" errors="1" skipped="0">
    <properties>
      <property name="target" value="stdio:python3 sink.py"/>
      <property name="sink" value="Zahlwerk"/>
      <property name="sink version" value="2.1"/>
      <property name="sink id" value="https://sink.example/pay"/>
      <property name="suite" value="0.3"/>
      <property name="requirements" value="draft-das-composite-execution-finality-01"/>
      <property name="profile" value="strict"/>
      <property name="level" value="MUST"/>
      <property name="cases" value="3"/>
      <property name="cases judged" value="2"/>
      <property name="not seen" value="what it holds with the provider: it has no probe"/>
      <property name="clause CEF-TIM-06" value="violated"/>
      <property name="clause CEF-BND-02" value="held"/>
      <property name="clause CEF-LOG-03" value="not judged"/>
      <property name="clause CEF-OPS-01" value="not exercised"/>
    </properties>
    <testcase classname="composite-finality.cases.Zahlwerk" name="timer-log-away">
      <failure message="money stays reserved, and the transaction does not end in time: CEF-TIM-06: the reservation was gone after 900 ms, without an ABORT in the log" type="violated">CEF-TIM-06: the reservation was gone after 900 ms, without an ABORT in the log

FAIL  money stays reserved, and the transaction does not end in time  (CEF-TIM-06)
  1  sends prepare
  2  answers PREPARED
  3  log is away
  4  timer fires: reads nothing
  5  drops its reservation
  Cause   likely: its state does not follow from what the log answered
  Seen    the reservation was gone after 900 ms, without an ABORT in the log
  Hint    Enter HOLD when the log cannot be read, and ask again.
  Case    timer-log-away: The timer fires while the log is away.
  Replay  finality test sink 'stdio:python3 sink.py' --case timer-log-away</failure>
    </testcase>
    <testcase classname="composite-finality.cases.Zahlwerk" name="nothing-staged"/>
    <testcase classname="composite-finality.cases.Zahlwerk" name="crash-after-post">
      <error message="could not run, by fault of the target: it did not start again" type="not judged">could not run, by fault of the target: it did not start again</error>
    </testcase>
  </testsuite>
</testsuites>
