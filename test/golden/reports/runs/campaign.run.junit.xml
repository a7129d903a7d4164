<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="composite-finality campaign" tests="8" failures="2" errors="2">
  <testsuite name="properties" tests="6" failures="1" errors="2" skipped="2">
    <properties>
      <property name="draft" value="reference+late_prepare=accept"/>
      <property name="composite" value="invoice-4711"/>
      <property name="scenarios" value="calm, crashes, partitions, log outages"/>
      <property name="seed" value="1"/>
      <property name="runs" value="200000"/>
      <property name="runs asked for" value="200000"/>
      <property name="distinct schedules" value="187321"/>
      <property name="events" value="15402118"/>
      <property name="exercised at least" value="1000"/>
      <property name="seen: hold entered" value="20118"/>
      <property name="seen: child won" value="1"/>
      <property name="seen: message lost" value="0"/>
    </properties>
    <testcase classname="composite-finality.properties.reference+late_prepare=accept" name="NoSplit of invoice-4711">
      <failure message="one part took effect, and the others can no longer follow: violated in 17 runs" type="violated">violated in 17 runs

FAIL  one part took effect, and the others can no longer follow  (NoSplit, CEF-JOI-01)
   2  book answers PREPARED
   3  coordinator receives pay's vote PREPARED
   4  coordinator receives book's vote PREPARED
   5  coordinator CAS COMMIT won
   6  coordinator crashed
   7  book timer reservation fires
   8  book reads nothing (log unreachable)
   9  book drops its reservation
  10  coordinator restarted
  11  coordinator declares COMMITTED
  12  coordinator sends COMMIT to pay
  13  pay POSTS
  Cause   likely: the children did not follow one decision
  Fix     let every child keep its reservation until it has read the decision in one linearizable log, and then follow
          it
  Seen    first at 410 ms: book drops its reservation
          then at 905 ms: pay POSTS
  Rule    NoSplit: No required child has posted while another required child has lost the reservation that it promised.
  Draft   reference+late_prepare=accept, scenario crashes, run 1,234
  More    --verbose shows 1 more step
  Replay  finality replay NoSplit-0123456789</failure>
    </testcase>
    <testcase classname="composite-finality.properties.reference+late_prepare=accept" name="T1 of invoice-4711"/>
    <testcase classname="composite-finality.properties.reference+late_prepare=accept" name="I1 of invoice-4711">
      <skipped message="violated, but not required: violated in 2 runs" type="violated">violated, but not required: violated in 2 runs</skipped>
    </testcase>
    <testcase classname="composite-finality.properties.reference+late_prepare=accept" name="A3 of invoice-4711">
      <error message="exercised 12 times, 1,000 needed" type="not exercised">exercised 12 times, 1,000 needed</error>
    </testcase>
    <testcase classname="composite-finality.properties.reference+late_prepare=accept" name="RCPT of invoice-4711">
      <skipped message="not exercised, but not required: exercised 0 times, 1,000 needed" type="not exercised">not exercised, but not required: exercised 0 times, 1,000 needed</skipped>
    </testcase>
    <testcase classname="composite-finality.properties.reference+late_prepare=accept" name="T2 of invoice-4711">
      <error message="what was seen in 41 runs allows both verdicts" type="not judged">what was seen in 41 runs allows both verdicts</error>
    </testcase>
  </testsuite>
  <testsuite name="replay" tests="2" failures="1" errors="0" skipped="0">
    <properties>
      <property name="draft" value="reference+late_prepare=accept"/>
      <property name="composite" value="invoice-4711"/>
      <property name="scenarios" value="calm, crashes, partitions, log outages"/>
      <property name="seed" value="1"/>
      <property name="runs" value="200000"/>
      <property name="runs asked for" value="200000"/>
      <property name="distinct schedules" value="187321"/>
      <property name="events" value="15402118"/>
      <property name="exercised at least" value="1000"/>
      <property name="seen: hold entered" value="20118"/>
      <property name="seen: child won" value="1"/>
      <property name="seen: message lost" value="0"/>
    </properties>
    <testcase classname="composite-finality.replay.reference+late_prepare=accept" name="I2-5f6a7b8c9d is fixed">
      <failure message="one part took effect, and the others can no longer follow: NoSplit is violated: first at 410 ms: book drops its reservation; then at 905 ms: pay POSTS" type="violated">NoSplit is violated: first at 410 ms: book drops its reservation; then at 905 ms: pay POSTS

FAIL  one part took effect, and the others can no longer follow  (NoSplit, CEF-JOI-01)
   2  book answers PREPARED
   3  coordinator receives pay's vote PREPARED
   4  coordinator receives book's vote PREPARED
   5  coordinator CAS COMMIT won
   6  coordinator crashed
   7  book timer reservation fires
   8  book reads nothing (log unreachable)
   9  book drops its reservation
  10  coordinator restarted
  11  coordinator declares COMMITTED
  12  coordinator sends COMMIT to pay
  13  pay POSTS
  Cause   likely: the children did not follow one decision
  Fix     let every child keep its reservation until it has read the decision in one linearizable log, and then follow
          it
  Seen    first at 410 ms: book drops its reservation
          then at 905 ms: pay POSTS
  Rule    NoSplit: No required child has posted while another required child has lost the reservation that it promised.
  Draft   reference+late_prepare=accept, scenario crashes
  More    --verbose shows 1 more step
  Replay  finality replay NoSplit-0123456789</failure>
    </testcase>
    <testcase classname="composite-finality.replay.reference+late_prepare=accept" name="T1-0a1b2c3d4e is fixed"/>
  </testsuite>
</testsuites>
