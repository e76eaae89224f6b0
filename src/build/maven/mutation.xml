<?xml version="1.0" encoding="UTF-8"?>
<!-- mvn -Pmutation: mutation tests with PIT. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>lint</artifactId>
    <version>1</version>
    <relativePath>lint.xml</relativePath>
  </parent>
  <artifactId>mutation</artifactId>
  <packaging>pom</packaging>

  <profiles>
    <profile>
      <!-- Changes the code of one package after another and shows which changes no unit test notices:
           mvn -Pmutation -Dmutation.classes='dev.vitrine.engine.log.*' -->
      <id>mutation</id>
      <properties>
        <mutation.classes>dev.vitrine.engine.replica.*</mutation.classes>
        <mutation.tests>${mutation.classes}</mutation.tests>
      </properties>
      <dependencies>
        <dependency>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-command-line</artifactId>
          <version>1.31.0</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-junit5-plugin</artifactId>
          <version>1.2.3</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <defaultGoal>test-compile exec:exec@mutation</defaultGoal>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>mutation</id>
                <phase>none</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>-classpath</argument>
                    <classpath/>
                    <argument>org.pitest.mutationtest.commandline.MutationCoverageReport</argument>
                    <argument>--reportDir=${project.build.directory}/mutations</argument>
                    <argument>--timestampedReports=false</argument>
                    <argument>--sourceDirs=src/main/java</argument>
                    <argument>--mutableCodePaths=${project.build.outputDirectory}</argument>
                    <argument>--targetClasses=${mutation.classes}</argument>
                    <argument>--targetTests=${mutation.tests}</argument>
                    <argument>--excludedGroups=slow</argument>
                    <argument>--jvmArgs=-Xmx2g,-XX:+UseSerialGC,-XX:TieredStopAtLevel=1,-Dorg.slf4j.simpleLogger.log.dev.vitrine=off,-Dglass.platform=Headless,-Dprism.order=sw,--enable-native-access=ALL-UNNAMED,--sun-misc-unsafe-memory-access=allow</argument>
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
