<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- This file has the libraries, the compiler and the tests. Each other job has a file in src/build/maven.
       Maven 3 cannot include files, so each one is the parent of the one before it:
       installer, archive, conformance, bench, mutation, lint, window, tools. -->
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>installer</artifactId>
    <version>1</version>
    <relativePath>src/build/maven/installer.xml</relativePath>
  </parent>

  <groupId>dev.vitrine</groupId>
  <artifactId>vitrine</artifactId>
  <version>${revision}</version>
  <name>Vitrine</name>
  <description>A Kafka cluster behind glass: run it, break it, see why.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <!-- On a commit with a tag such as v0.2.0, the tag replaces a snapshot: see version.bsh. -->
    <revision>0.1.0-SNAPSHOT</revision>
    <!-- Of the repository on the web, for the links of exported pages. The workflows set it. -->
    <address/>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <kafka.version>4.4.0</kafka.version>
    <!-- The newest release with jars for Windows and macOS. Maven Central has version 27 only for Linux. -->
    <javafx.version>26.0.2</javafx.version>
    <!-- Kafka Streams and Kafka's tools need Jackson 2, and one Jackson is enough. -->
    <jackson.version>2.23.1</jackson.version>
    <junit.version>6.1.3</junit.version>
    <slf4j.version>2.0.20</slf4j.version>
    <testfx.version>4.0.18</testfx.version>
    <!-- The short run of the tests. The profile all changes these. -->
    <excludedGroups>slow</excludedGroups>
    <!-- The screenshot tests wait for a live cluster, and another JVM uses the core meanwhile. -->
    <tests.forksPerCore>1.5</tests.forksPerCore>
    <tests.megabytesPerFork>2048</tests.megabytesPerFork>
    <!-- Whether the tests that go through many cases take all of them: see Sweep.java. -->
    <sweeps>part</sweeps>
    <tests.excluded.too/>
    <tests.jvm>-Xmx2g -Xmn512m -XX:+UseParallelGC -XX:ReservedCodeCacheSize=256m -Duser.timezone=UTC -Dorg.slf4j.simpleLogger.log.dev.vitrine=off --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.util.logging.config.file=src/test/logging.properties ${tests.screen} -Dprism.order=sw</tests.jvm>
    <!-- The windows of the tests need no display. The profile show changes that. -->
    <tests.screen>-Dglass.platform=Headless</tests.screen>
    <tests.order>alphabetical</tests.order>
    <!-- The profile named-tests compiles with Recompile.java, and leaves this file. -->
    <recompiled>${project.build.directory}/recompiled</recompiled>
    <tests.ran>Ran the short tests: unit tests, the facts of every lesson, real clients, some journeys in the window and some seeds. For the slow tests, Error Prone and the formatter too, run: mvn -q verify -Pall</tests.ran>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <version>${kafka.version}</version>
      <exclusions>
        <!-- RocksDB has 80 MB of native code, and lessons keep their state in memory. The other
             dependencies are in this list already, or are libraries for tests. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- All modules of JavaFX are named here, because jdk.bsh may set their classifier. -->
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-base</artifactId>
      <version>${javafx.version}</version>
      <exclusions><exclusion><groupId>${javafx.excluded}</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-graphics</artifactId>
      <version>${javafx.version}</version>
      <exclusions><exclusion><groupId>${javafx.excluded}</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-controls</artifactId>
      <version>${javafx.version}</version>
      <exclusions><exclusion><groupId>${javafx.excluded}</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-fxml</artifactId>
      <version>${javafx.version}</version>
      <exclusions><exclusion><groupId>${javafx.excluded}</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.controlsfx</groupId>
      <artifactId>controlsfx</artifactId>
      <version>11.2.7</version>
    </dependency>
    <dependency>
      <groupId>io.github.mkpaz</groupId>
      <artifactId>atlantafx-base</artifactId>
      <version>3.0.0</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>${jackson.version}</version>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <version>4.7.7</version>
    </dependency>
    <!-- Groups that subscribe by a regular expression: Kafka's brokers match with RE2 in linear time,
         and refuse what it refuses. -->
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
      <version>1.9</version>
    </dependency>
    <!-- Finds the lines in which the text of a picture has changed. -->
    <dependency>
      <groupId>io.github.java-diff-utils</groupId>
      <artifactId>java-diff-utils</artifactId>
      <version>4.18</version>
    </dependency>
    <!-- Reads the Compose files of tutorials, with their anchors and merge keys. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>2.7</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <version>${slf4j.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>${slf4j.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <version>1.0.1</version>
    </dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- HeadlessScreen must run before the first test. -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <version>${junit.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>3.27.7</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testfx</groupId>
      <artifactId>testfx-core</artifactId>
      <version>${testfx.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <version>1.5.1</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For the Java programs of the lessons on databases. -->
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <version>3.55.0.0</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Maven's compiler would not remove the classes of Recompile.java whose sources are gone. -->
            <id>recompiled</id>
            <phase>process-resources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                <touch if:set="test" file="${recompiled}" mkdirs="true"/>
                <available unless:set="test" property="has.recompiled" file="${recompiled}"/>
                <delete if:set="has.recompiled">
                  <fileset dir="${project.build.directory}" includes="classes/**/*.class test-classes/**/*.class recompiled"/>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
          <proc>none</proc>
          <compilerArgs>
            <arg>-Werror</arg>
            <!-- Maven writes the compiler's arguments into a file, in its own encoding. -->
            <arg>-J-Dfile.encoding=${file.encoding}</arg>
            <arg>-J-XX:+UseParallelGC</arg>
            <arg>-J-Xms768m</arg>
            <arg>-J-XX:TieredStopAtLevel=1</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- On Windows, the plugin's own module path lacks some jars if their path has an umlaut. -->
                <arg>--module-path=${libraries}</arg>
              </compilerArgs>
            </configuration>
          </execution>
          <execution>
            <id>default-testCompile</id>
            <configuration><useModulePath>false</useModulePath></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- JavaFX keeps pictures of borders and draws them again with faint edges. Whether it does
               depends on the tests before, so the golden pictures are drawn without them.
               The JVM's optimising compiler would take 40 % of the tests' processor time, and save less. -->
          <argLine>${tests.jvm} -XX:TieredStopAtLevel=1 -Dprism.disableRegionCaching=true</argLine>
          <systemPropertyVariables>
            <sweeps>${sweeps}</sweeps>
            <maven.home>${maven.home}</maven.home>
          </systemPropertyVariables>
          <useModulePath>false</useModulePath>
          <forkCount>${tests.forks}</forkCount>
          <!-- The same on every system, and no long test comes last. -->
          <runOrder>${tests.order}</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>generate-resources</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputProperty>libraries</outputProperty>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>totals</id>
            <phase>verify</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${skipTests}</skip>
              <executable>java</executable>
              <arguments>
                <argument>src/build/TestTotals.java</argument>
                <argument>${project.build.directory}/surefire-reports</argument>
                <argument>${maven.build.timestamp}</argument>
                <argument>${tests.ran}</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- -Dshow: the tests open their windows on the screen, and move the real mouse. -->
      <id>show</id>
      <activation>
        <property><name>show</name></property>
      </activation>
      <properties>
        <tests.screen/>
        <!-- One JVM, because there is one mouse. -->
        <tests.forksPerCore>0</tests.forksPerCore>
      </properties>
    </profile>
    <profile>
      <!-- mvn -q verify -Pall: also the formatter, Error Prone, the tests with @Tag("slow") and the archive. -->
      <id>all</id>
      <properties>
        <archive.skip>false</archive.skip>
        <sweeps>whole</sweeps>
        <excludedGroups>computes${tests.excluded.too}</excludedGroups>
        <!-- Many slow tests wait for a live cluster: two JVMs keep a core busy. -->
        <tests.forksPerCore>2</tests.forksPerCore>
        <tests.order>reversealphabetical</tests.order>
        <tests.ran>Checked the source and the tests with Error Prone and the formatter. Ran the slow tests too.</tests.ran>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <!-- For these tests the optimising compiler pays, if it inlines less than usual. -->
                <id>computes</id>
                <goals><goal>test</goal></goals>
                <configuration>
                  <groups>computes</groups>
                  <excludedGroups>!computes${tests.excluded.too}</excludedGroups>
                  <argLine>${tests.jvm} -XX:MaxInlineLevel=6 -XX:FreqInlineSize=70 -XX:InlineSmallCode=600</argLine>
                  <forkCount>${tests.computingForks}</forkCount>
                  <reportNameSuffix>computes</reportNameSuffix>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- mvn -q verify -Pall -Dsweeps=part: the tests of .ci/run. -->
      <id>part-of-sweeps</id>
      <activation>
        <property><name>sweeps</name><value>part</value></property>
      </activation>
      <properties>
        <tests.excluded.too>|sweep</tests.excluded.too>
      </properties>
    </profile>
    <profile>
      <!-- mvn -q test -Dwrite: the tests that compare with a generated file write it first. -->
      <id>write</id>
      <activation>
        <property><name>write</name></property>
      </activation>
      <properties>
        <sweeps>whole</sweeps>
        <groups>writes</groups>
        <excludedGroups/>
        <!-- Several tests note their recordings in one file. -->
        <tests.forks>1</tests.forks>
        <tests.ran>Wrote the generated files.</tests.ran>
      </properties>
    </profile>
    <profile>
      <!-- A test that -Dtest names runs also when it is slow. Only what has changed is compiled. -->
      <id>named-tests</id>
      <activation>
        <property><name>test</name></property>
      </activation>
      <properties>
        <sweeps>whole</sweeps>
        <groups/>
        <excludedGroups/>
        <tests.ran>Ran the tests that -Dtest names.</tests.ran>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution><id>default-compile</id><phase>prepare-package</phase></execution>
              <execution><id>default-testCompile</id><phase>none</phase></execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>recompile</id>
                <phase>test-compile</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>@src/build/lint.options</argument>
                    <argument>src/build/Recompile.java</argument>
                    <classpath/>
                    <argument>src/main/java=${project.build.outputDirectory}</argument>
                    <argument>src/test/java=${project.build.testOutputDirectory}</argument>
                    <argument>${tests.more}=${project.build.testOutputDirectory}</argument>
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
