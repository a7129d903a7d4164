# Starts Transfer.java with Debian's libraries: libbtm-java, libgeronimo-jta-1.2-spec-java, libmariadb-java and libslf4j-java.
jars=/usr/share/java
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
  -cp "$jars/btm.jar:$jars/geronimo-jta-1.2-spec.jar:$jars/slf4j-api.jar:$jars/slf4j-nop.jar:$jars/mariadb-java-client.jar" Transfer.java
