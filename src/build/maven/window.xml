<?xml version="1.0" encoding="UTF-8"?>
<!-- mvn -q: compiles what has changed, and opens the window. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>tools</artifactId>
    <version>1</version>
    <relativePath>tools.xml</relativePath>
  </parent>
  <artifactId>window</artifactId>
  <packaging>pom</packaging>

  <properties>
    <!-- What mvn -q compiles. -->
    <window.directory>${project.build.directory}/window</window.directory>
    <window.greeting>Building Vitrine, then its window opens. The first time, downloading and compiling take a few minutes. Later, only what has changed is compiled.${line.separator}</window.greeting>
  </properties>

  <build>
    <!-- With short names, Maven would download other plugins before it prints the greeting. -->
    <defaultGoal>
      org.apache.maven.plugins:maven-help-plugin:evaluate@greeting
      validate
      org.apache.maven.plugins:maven-dependency-plugin:build-classpath@libraries
      org.apache.maven.plugins:maven-dependency-plugin:copy@kafka-tools
      org.apache.maven.plugins:maven-antrun-plugin:run@window
      org.codehaus.mojo:exec-maven-plugin:exec@window-classes
      org.codehaus.mojo:exec-maven-plugin:exec@window
    </defaultGoal>
    <plugins>
      <plugin>
        <!-- It prints although Maven is quiet, and before Maven downloads the dependencies. -->
        <artifactId>maven-help-plugin</artifactId>
        <executions>
          <execution>
            <id>greeting</id>
            <phase>none</phase>
            <configuration>
              <expression>window.greeting</expression>
              <forceStdout>true</forceStdout>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- mvn -q: the resources of the window. -->
            <id>window</id>
            <phase>none</phase>
            <configuration>
              <target>
                <copy todir="${window.directory}" granularity="0">
                  <fileset dir="src/main/resources"/>
                  <fileset dir="${project.build.outputDirectory}" includes="dev/vitrine/build.properties"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- mvn -q: compiles what has changed. A warning of a newer JDK does not keep the window from opening. -->
            <id>window-classes</id>
            <phase>none</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>@src/build/lint.options</argument>
                <argument>-Dwarnings=allowed</argument>
                <argument>-Dmodules=${libraries}</argument>
                <argument>src/build/Recompile.java</argument>
                <argument>${window.directory}${path.separator}${libraries}</argument>
                <argument>src/main/java=${window.directory}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- mvn -q: the application on what has just been compiled. -->
            <id>window</id>
            <phase>none</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>@src/main/dist/vitrine.options</argument>
                <argument>@src/main/dist/light.options</argument>
                <argument>-Dvitrine.home=${project.basedir}</argument>
                <argument>--module-path=${window.directory}${path.separator}${libraries}</argument>
                <argument>--module</argument>
                <argument>dev.vitrine/dev.vitrine.Main</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- mvn -q -Dlesson=kill-the-leader: the window opens with this lesson, or with this file. -->
      <id>lesson</id>
      <activation>
        <property>
          <name>lesson</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>window</id>
                <configuration>
                  <arguments combine.children="append">
                    <argument>play</argument>
                    <argument>${lesson}</argument>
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
