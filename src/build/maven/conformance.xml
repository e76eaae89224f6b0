<?xml version="1.0" encoding="UTF-8"?>
<!-- -Pconformance: adds the tests that compare Vitrine with Apache Kafka. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>bench</artifactId>
    <version>1</version>
    <relativePath>bench.xml</relativePath>
  </parent>
  <artifactId>conformance</artifactId>
  <packaging>pom</packaging>

  <properties>
    <!-- A second folder with tests, in the profile conformance. -->
    <tests.more>src/test/java</tests.more>
  </properties>

  <profiles>
    <profile>
      <!-- Asks a real Kafka and Vitrine the same, and runs Kafka's own tools: src/conformance. -->
      <id>conformance</id>
      <properties>
        <tests.more>src/conformance/java</tests.more>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <!-- A build of its own, so that the server's libraries meet none of Vitrine's. -->
                <id>kafka</id>
                <phase>initialize</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${maven.home}/bin/mvn</executable>
                  <arguments>
                    <argument>--quiet</argument>
                    <argument>--batch-mode</argument>
                    <argument>--file=src/conformance/kafka/pom.xml</argument>
                    <argument>-Dmaven.repo.local=${settings.localRepository}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>conformance</id>
                <phase>generate-test-sources</phase>
                <goals><goal>add-test-source</goal></goals>
                <configuration>
                  <sources><source>${tests.more}</source></sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
