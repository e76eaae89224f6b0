<?xml version="1.0" encoding="UTF-8"?>
<!-- mvn -Pbench: runs a benchmark, or another class of the tests with a main method. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>mutation</artifactId>
    <version>1</version>
    <relativePath>mutation.xml</relativePath>
  </parent>
  <artifactId>bench</artifactId>
  <packaging>pom</packaging>

  <profiles>
    <profile>
      <!-- mvn -Pbench: how fast the window draws; other benchmarks by name, src/docs/PERFORMANCE.md. -->
      <id>bench</id>
      <properties>
        <bench>dev.vitrine.ui.FrameBench</bench>
        <situations>idle,everyday,failover,seek,sides</situations>
        <glass>Headless</glass>
        <load>burst 100000 1000</load>
        <busy>200 20</busy>
        <waits>clicks,recording,commands</waits>
        <!-- One option for the JVM, or @FILE. This one changes nothing. -->
        <options>-Xshare:auto</options>
      </properties>
      <build>
        <defaultGoal>test-compile exec:exec@frames</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>frames</id>
                <phase>none</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-Dglass.platform=${glass}</argument>
                    <argument>-Dprism.order=sw</argument>
                    <argument>-Dorg.slf4j.simpleLogger.log.dev.vitrine=off</argument>
                    <argument>-Djava.util.logging.config.file=src/test/logging.properties</argument>
                    <argument>--enable-native-access=ALL-UNNAMED</argument>
                    <argument>--sun-misc-unsafe-memory-access=allow</argument>
                    <argument>-Dsituations=${situations}</argument>
                    <argument>-Dload=${load}</argument>
                    <argument>-Dbusy=${busy}</argument>
                    <argument>-Dwaits=${waits}</argument>
                    <argument>${options}</argument>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>${bench}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
