<?xml version="1.0" encoding="UTF-8"?>
<!-- The jars of a real Kafka server, of Kafka's command-line tools and of Kafka Connect. They run in processes of their own, on
     none of Vitrine's class paths; the profile `conformance` copies them to target/kafka. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>dev.vitrine.conformance</groupId>
  <artifactId>kafka</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <modules>
    <module>server</module>
    <module>tools</module>
    <module>connect</module>
  </modules>

  <properties>
    <kafka.version>4.4.0</kafka.version>
    <!-- On Maven Central the tools and the file connectors stop here. -->
    <kafka.tools.version>4.3.1</kafka.tools.version>
    <slf4j.version>2.0.20</slf4j.version>
    <!-- Nothing to copy but for the modules. -->
    <mdep.skip>true</mdep.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- The server asks for one that is not there. -->
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-tools-api</artifactId>
        <version>${kafka.tools.version}</version>
      </dependency>
      <!-- Asked for in two generations; Kafka needs the newer. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>process-resources</defaultGoal>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <id>libs</id>
            <phase>process-resources</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.basedir}/../../../../target/kafka/${project.artifactId}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
