<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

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
    <!-- On a commit with a tag such as v0.2.0, the tag replaces a snapshot: see build.version. -->
    <revision>0.1.0-SNAPSHOT</revision>
    <!-- Of the repository on the web, for the links of exported pages. The workflows set it. -->
    <address/>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <kafka.version>4.4.0</kafka.version>
    <javafx.version>26.0.1</javafx.version>
    <jackson.version>2.21.7</jackson.version>
    <junit.version>6.1.3</junit.version>
    <slf4j.version>2.0.17</slf4j.version>
    <testfx.version>4.0.18</testfx.version>
    <!-- The formatter checks with -Pall; -Pformat applies it, to a part with -Dformat.only=engine/log/ -->
    <format.action>check</format.action>
    <format.phase>none</format.phase>
    <format.verdict.phase>none</format.verdict.phase>
    <format.only>src</format.only>
    <formatter.directory>${project.build.directory}/formatter</formatter.directory>
    <!-- The short run of the tests. The profile all changes these. -->
    <excludedGroups>slow</excludedGroups>
    <!-- The screenshot tests wait for a live cluster, and another JVM uses the core meanwhile. -->
    <tests.forksPerCore>1.5</tests.forksPerCore>
    <!-- Whether the tests that go through many cases take all of them: see Sweep.java. -->
    <sweeps>part</sweeps>
    <tests.excluded.too/>
    <tests.jvm>-Xmx2g -Xmn512m -XX:+UseParallelGC -XX:ReservedCodeCacheSize=256m -Duser.timezone=UTC -Dorg.slf4j.simpleLogger.log.dev.vitrine=off --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Djava.util.logging.config.file=src/test/logging.properties ${tests.screen} -Dprism.order=sw</tests.jvm>
    <!-- The windows of the tests need no display. The profile show changes that. -->
    <tests.screen>-Dglass.platform=Headless</tests.screen>
    <tests.order>alphabetical</tests.order>
    <!-- A second folder with tests, in the profile conformance. -->
    <tests.more>src/test/java</tests.more>
    <!-- The profile named-tests compiles with Recompile.java, and leaves this file. -->
    <recompiled>${project.build.directory}/recompiled</recompiled>
    <tests.ran>Ran the short tests: unit tests, the facts of every lesson, real clients, some journeys in the window and some seeds. For the slow tests, Error Prone and the formatter too, run: mvn -q verify -Pall</tests.ran>
    <javafx.directory>${project.build.directory}/javafx</javafx.directory>
    <lint.phase>none</lint.phase>
    <lint.directory>${project.build.directory}/lint</lint.directory>
    <lint.source.flags>
      -Xep:EqualsIncompatibleType:ERROR -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF
      -Xep:InlineFormatString:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.vitrine
      -XepOpt:NullAway:JSpecifyMode=false
      -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.ParentCommand
    </lint.source.flags>
    <!-- What mvn -q compiles. -->
    <window.directory>${project.build.directory}/window</window.directory>
    <window.greeting>Building Vitrine, then its window opens. The first time, downloading and compiling take a few minutes. Later, only what has changed is compiled.${line.separator}</window.greeting>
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
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-controls</artifactId>
      <version>${javafx.version}</version>
    </dependency>
    <dependency>
      <groupId>org.openjfx</groupId>
      <artifactId>javafx-fxml</artifactId>
      <version>${javafx.version}</version>
    </dependency>
    <dependency>
      <groupId>org.controlsfx</groupId>
      <artifactId>controlsfx</artifactId>
      <version>11.2.4</version>
    </dependency>
    <dependency>
      <groupId>io.github.mkpaz</groupId>
      <artifactId>atlantafx-base</artifactId>
      <version>2.1.0</version>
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
      <version>1.8</version>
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
      <version>1.0.0</version>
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
      <version>1.5.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- For the Java programs of the lessons on databases. -->
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
      <version>3.54.1.0</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- With short names, Maven would download other plugins before it prints the greeting. -->
    <defaultGoal>
      org.apache.maven.plugins:maven-help-plugin:evaluate@greeting
      validate
      org.apache.maven.plugins:maven-dependency-plugin:copy@kafka-tools
      org.apache.maven.plugins:maven-antrun-plugin:run@window
      org.codehaus.mojo:exec-maven-plugin:exec@window-classes
      org.codehaus.mojo:exec-maven-plugin:exec@window
    </defaultGoal>
    <plugins>
      <plugin>
        <!-- It prints although Maven is quiet, and before Maven downloads the dependencies. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-help-plugin</artifactId>
        <version>3.5.1</version>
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
        <!-- The toolchains plugin, next, finds the JDK. This says in a sentence what is wrong when
             there is none in the places where that plugin looks. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.1.0</version>
        <executions>
          <execution>
            <id>jdk</id>
            <phase>validate</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:if="ant:if">
                <condition property="jdk.missing" value="Vitrine needs a JDK 25 or newer and none was found: install one, for example Temurin 25 from https://adoptium.net, or set JAVA25_HOME to its folder.">
                  <not>
                    <or>
                      <javaversion atleast="25"/>
                      <resourcecount when="greater" count="0">
                        <fileset dir="${user.home}" erroronmissingdir="false" includes=".m2/toolchains.xml">
                          <containsregexp expression="version>\s*(2[5-9]|[3-9][0-9])"/>
                        </fileset>
                      </resourcecount>
                      <resourcecount when="greater" count="0">
                        <restrict>
                          <union>
                            <fileset dir="${env.JAVA_HOME}" includes="release" erroronmissingdir="false"/>
                            <fileset dir="${env.JAVA25_HOME}" includes="release" erroronmissingdir="false"/>
                            <fileset dir="${env.JAVA_HOME_25_X64}" includes="release" erroronmissingdir="false"/>
                            <fileset dir="/" erroronmissingdir="false" includes="usr/lib/jvm/*/release usr/lib64/jvm/*/release usr/local/java/*/release usr/java/*/release usr/jdk/*/release opt/java/*/release Library/Java/JavaVirtualMachines/*/Contents/Home/release"/>
                            <fileset dir="C:/Program Files" erroronmissingdir="false">
                              <include name="Amazon Corretto/*/release"/>
                              <include name="BellSoft/*/release"/>
                              <include name="Eclipse Adoptium/*/release"/>
                              <include name="Java/*/release"/>
                              <include name="Zulu/*/release"/>
                            </fileset>
                            <fileset dir="${user.home}" erroronmissingdir="false" includes=".jdks/*/release .m2/jdks/*/release .sdkman/candidates/java/*/release .gradle/jdks/*/release .jenv/versions/*/release .jbang/cache/jdks/*/release .asdf/installs/java/*/release .local/share/mise/installs/java/*/release .jabba/jdk/*/release scoop/apps/*/*/release Library/Java/JavaVirtualMachines/*/Contents/Home/release"/>
                          </union>
                          <containsregexp xmlns="antlib:org.apache.tools.ant.types.resources.selectors" expression="JAVA_VERSION=.(2[5-9]|[3-9][0-9])"/>
                        </restrict>
                      </resourcecount>
                    </or>
                  </not>
                </condition>
                <sequential if:set="jdk.missing">
                  <mkdir dir="${project.build.directory}/stop"/>
                  <javac srcdir="src/build" includes="StopMaven.java" destdir="${project.build.directory}/stop" includeantruntime="false" failonerror="false"/>
                  <taskdef name="stop" classname="StopMaven" classpath="${project.build.directory}/stop" onerror="ignore"/>
                  <!-- A Java without a compiler cannot make the task. Then Maven fails as usual. -->
                  <fail message="${jdk.missing}">
                    <condition><not><typefound name="stop"/></not></condition>
                  </fail>
                  <stop message="${jdk.missing}"/>
                </sequential>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Sets build.version, and writes it and the commit where BuildInfo reads them. -->
            <id>version</id>
            <phase>validate</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:if="ant:if">
                <!-- A repository in a folder above can belong to another project. -->
                <available property="git.present" file="${project.basedir}/.git"/>
                <exec if:set="git.present" executable="git" failifexecutionfails="false" outputproperty="git.commit" errorproperty="git.error" resultproperty="git.status">
                  <arg line="describe --always --abbrev=8 --exclude=* --dirty=-modified"/>
                </exec>
                <exec if:set="git.present" executable="git" failifexecutionfails="false" outputproperty="git.tag" errorproperty="git.error">
                  <arg line="tag --points-at=HEAD --sort=-version:refname --list v[0-9]*"/>
                </exec>
                <condition property="build.commit" value="${git.commit}" else="">
                  <equals arg1="${git.status}" arg2="0"/>
                </condition>
                <loadresource property="git.version" quiet="true">
                  <string value="${git.tag}"/>
                  <filterchain>
                    <headfilter lines="1"/>
                    <striplinebreaks/>
                    <tokenfilter><containsregex pattern="^v(.+)" replace="\1"/></tokenfilter>
                  </filterchain>
                </loadresource>
                <condition property="build.version" value="${git.version}" else="${project.version}">
                  <and>
                    <isset property="git.version"/>
                    <contains string="${project.version}" substring="-SNAPSHOT"/>
                  </and>
                </condition>
                <echo file="${project.build.outputDirectory}/dev/vitrine/build.properties" message="version=${build.version}${line.separator}commit=${build.commit}${line.separator}address=${address}${line.separator}"/>
              </target>
            </configuration>
          </execution>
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
          <execution>
            <!-- mvn -q: the resources and the module path of the window. -->
            <id>window</id>
            <phase>none</phase>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <copy todir="${window.directory}" granularity="0">
                  <fileset dir="src/main/resources"/>
                  <fileset dir="${project.build.outputDirectory}" includes="dev/vitrine/build.properties"/>
                </copy>
                <pathconvert property="window.libraries">
                  <restrict>
                    <path refid="maven.runtime.classpath"/>
                    <type xmlns="antlib:org.apache.tools.ant.types.resources.selectors" type="file"/>
                  </restrict>
                </pathconvert>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>formatted</id>
            <phase>${format.verdict.phase}</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target xmlns:if="ant:if">
                <available property="complaint" file="${project.build.directory}/unformatted.txt"/>
                <loadfile if:set="complaint" property="unformatted" srcFile="${project.build.directory}/unformatted.txt"/>
                <fail if="unformatted" message="${unformatted}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <!-- Never: else the tools come from the PATH when Maven itself runs on JDK 25. -->
            <configuration><version>[25,)</version><useJdk>Never</useJdk></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <fork>true</fork>
          <showWarnings>true</showWarnings>
          <parameters>true</parameters>
          <proc>none</proc>
          <compilerArgs>
            <arg>-Werror</arg>
            <arg>-J-XX:+UseParallelGC</arg>
            <arg>-J-Xms768m</arg>
            <arg>-J-XX:TieredStopAtLevel=1</arg>
          </compilerArgs>
        </configuration>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- A test reads the texts in the sources. -->
                <arg>--add-modules=jdk.compiler</arg>
                <arg>--add-reads=dev.vitrine=jdk.compiler</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <!-- JavaFX keeps pictures of borders and draws them again with faint edges. Whether it does
               depends on the tests before, so the golden pictures are drawn without them.
               The JVM's optimising compiler would take 40 % of the tests' processor time, and save less. -->
          <argLine>${tests.jvm} -XX:TieredStopAtLevel=1 -Dprism.disableRegionCaching=true</argLine>
          <systemPropertyVariables><sweeps>${sweeps}</sweeps></systemPropertyVariables>
          <useModulePath>false</useModulePath>
          <forkCount>${tests.forks}</forkCount>
          <!-- The same on every system, and no long test comes last. -->
          <runOrder>${tests.order}</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <!-- Apache Kafka's own tools, for vitrine kafka and the console. They have classes in packages of
                 kafka-clients, so they are not on the module path: tools/ToolJars loads them. These are the jars
                 that the tools use; all dependencies of kafka-tools would bring the server and Connect. -->
            <id>kafka-tools</id>
            <phase>generate-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/kafka-tools</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-tools</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-tools-api</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <!-- The tools check settings and read internal records with the server's classes. -->
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-server</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-server-common</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-storage</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-metadata</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-group-coordinator</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-group-coordinator-api</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-coordinator-common</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-transaction-coordinator</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-share-coordinator</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.kafka</groupId>
                  <artifactId>kafka-raft</artifactId>
                  <version>${kafka.version}</version>
                </artifactItem>
                <!-- The tools read their options with these two. -->
                <artifactItem>
                  <groupId>net.sf.jopt-simple</groupId>
                  <artifactId>jopt-simple</artifactId>
                  <version>5.0.4</version>
                </artifactItem>
                <artifactItem>
                  <groupId>net.sourceforge.argparse4j</groupId>
                  <artifactId>argparse4j</artifactId>
                  <version>0.7.0</version>
                </artifactItem>
                <!-- kafka-consumer-groups exports and imports offsets as CSV. -->
                <artifactItem>
                  <groupId>com.fasterxml.jackson.dataformat</groupId>
                  <artifactId>jackson-dataformat-csv</artifactId>
                  <version>${jackson.version}</version>
                </artifactItem>
                <!-- kafka-configs checks addresses with it. -->
                <artifactItem>
                  <groupId>commons-validator</groupId>
                  <artifactId>commons-validator</artifactId>
                  <version>1.10.1</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>formatter</id>
            <phase>${format.phase}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${formatter.directory}</outputDirectory>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.googlejavaformat</groupId>
                  <artifactId>google-java-format</artifactId>
                  <version>2.0.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.guava</groupId>
                  <artifactId>guava</artifactId>
                  <version>33.6.0-jre</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.guava</groupId>
                  <artifactId>failureaccess</artifactId>
                  <version>1.0.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.commonmark</groupId>
                  <artifactId>commonmark</artifactId>
                  <version>0.29.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.commonmark</groupId>
                  <artifactId>commonmark-ext-gfm-tables</artifactId>
                  <version>0.29.0</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <!-- Error Prone and NullAway, each with the version of the dataflow library that its POM names. -->
            <id>lint</id>
            <phase>${lint.phase}</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${lint.directory}</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>2.50.0</version>
                  <classifier>with-dependencies</classifier>
                </artifactItem>
                <artifactItem>
                  <groupId>io.github.eisop</groupId>
                  <artifactId>dataflow-errorprone</artifactId>
                  <version>3.41.0-eisop1</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>0.14.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.checkerframework</groupId>
                  <artifactId>dataflow-nullaway</artifactId>
                  <version>4.3.1</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.checkerframework</groupId>
                  <artifactId>checker-qual</artifactId>
                  <version>4.3.1</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <!-- For the zip: only this part of JavaFX differs between systems. -->
            <id>javafx</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${archive.skip}</skip>
              <artifactItems>
                <artifactItem>
                  <groupId>org.openjfx</groupId>
                  <artifactId>javafx-graphics</artifactId>
                  <version>${javafx.version}</version>
                  <classifier>linux</classifier>
                  <outputDirectory>${javafx.directory}/linux</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId>
                  <artifactId>javafx-graphics</artifactId>
                  <version>${javafx.version}</version>
                  <classifier>linux-aarch64</classifier>
                  <outputDirectory>${javafx.directory}/linux-aarch64</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId>
                  <artifactId>javafx-graphics</artifactId>
                  <version>${javafx.version}</version>
                  <classifier>mac</classifier>
                  <outputDirectory>${javafx.directory}/mac</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId>
                  <artifactId>javafx-graphics</artifactId>
                  <version>${javafx.version}</version>
                  <classifier>mac-aarch64</classifier>
                  <outputDirectory>${javafx.directory}/mac-aarch64</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.openjfx</groupId>
                  <artifactId>javafx-graphics</artifactId>
                  <version>${javafx.version}</version>
                  <classifier>win</classifier>
                  <outputDirectory>${javafx.directory}/win</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.6.4</version>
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
                <argument>-Dmodules=${window.libraries}</argument>
                <argument>src/build/Recompile.java</argument>
                <argument>${window.directory}${path.separator}${window.libraries}</argument>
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
                <argument>--module-path=${window.directory}${path.separator}${window.libraries}</argument>
                <argument>--module</argument>
                <argument>dev.vitrine/dev.vitrine.Main</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- The toolchain's jar tool: the jar plugin's runs inside Maven and may not know Java 25. -->
            <id>jar</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>jar</executable>
              <arguments>
                <argument>--create</argument>
                <argument>--file=${project.build.directory}/vitrine/lib/vitrine.jar</argument>
                <argument>--main-class=dev.vitrine.Main</argument>
                <argument>-C</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>.</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>licenses</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>src/build/Licenses.java</argument>
                <argument>${project.build.directory}/vitrine</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- For Java 8, so that an old Java can say which one Vitrine needs. -->
            <id>launcher-classes</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>javac</executable>
              <arguments>
                <argument>--release=8</argument>
                <argument>-Xlint:all,-options</argument>
                <argument>-Werror</argument>
                <argument>--source-path=src/launcher</argument>
                <argument>-d</argument>
                <argument>${project.build.directory}/launcher</argument>
                <argument>src/launcher/Launcher.java</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>launcher-jar</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>jar</executable>
              <arguments>
                <argument>--create</argument>
                <argument>--file=${project.build.directory}/vitrine/vitrine.jar</argument>
                <argument>--main-class=Launcher</argument>
                <argument>-C</argument>
                <argument>${project.build.directory}/launcher</argument>
                <argument>.</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>lint-source</id>
            <phase>${lint.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <classpathScope>test</classpathScope>
              <arguments>
                <argument>@src/build/lint.options</argument>
                <argument>--class-path=${lint.directory}/*</argument>
                <argument>src/build/Lint.java</argument>
                <argument>src/main/java</argument>
                <argument>${lint.directory}/lint-source</argument>
                <classpath/>
                <argument>${lint.source.flags}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>format</id>
            <phase>${format.phase}</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>java</executable>
              <arguments>
                <argument>@src/build/lint.options</argument>
                <argument>--class-path=${formatter.directory}/*</argument>
                <argument>src/build/Format.java</argument>
                <argument>${format.action}</argument>
                <argument>${project.build.directory}/formatted</argument>
                <argument>${format.only}</argument>
              </arguments>
            </configuration>
          </execution>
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
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.6.1</version>
        <executions>
          <execution>
            <id>forks-by-cores</id>
            <phase>process-test-classes</phase>
            <goals><goal>cpu-count</goal></goals>
            <configuration>
              <cpuCount>tests.forksByCores</cpuCount>
              <factor>${tests.forksPerCore}</factor>
            </configuration>
          </execution>
          <execution>
            <!-- At most eight JVMs run tests, because each can take 2 GB. -Dtests.forks=N sets the number. -->
            <id>forks</id>
            <phase>process-test-classes</phase>
            <goals><goal>regex-property</goal></goals>
            <configuration>
              <name>tests.forks</name>
              <value>${tests.forksByCores}</value>
              <regex>^(9|\d\d+)$</regex>
              <replacement>8</replacement>
              <failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
          <execution>
            <!-- mvn verify passes the phase package, too. It makes no archive unless the command names that phase. -->
            <id>archive</id>
            <phase>prepare-package</phase>
            <goals><goal>regex-property</goal></goals>
            <configuration>
              <name>archive.skip</name>
              <value>goals ${session.goals}</value>
              <regex>^(?!.*package).*verify.*</regex>
              <replacement>true</replacement>
              <failIfNoMatch>false</failIfNoMatch>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <executions>
          <execution>
            <id>default-jar</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- mvn -q package: target/vitrine, with the JavaFX of this machine's platform. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.7.1</version>
        <executions>
          <execution>
            <id>package</id>
            <phase>prepare-package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <descriptors><descriptor>src/main/dist/package.xml</descriptor></descriptors>
              <finalName>vitrine</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
            </configuration>
          </execution>
          <execution>
            <!-- After the jar: target/vitrine-VERSION.zip, for all systems. -->
            <id>download</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <skipAssembly>${archive.skip}</skipAssembly>
              <descriptors><descriptor>src/main/dist/download.xml</descriptor></descriptors>
              <finalName>vitrine-${build.version}</finalName>
              <recompressZippedFiles>false</recompressZippedFiles>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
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
        <format.phase>generate-sources</format.phase>
        <format.verdict.phase>process-sources</format.verdict.phase>
        <lint.phase>process-test-classes</lint.phase>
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
            <groupId>org.apache.maven.plugins</groupId>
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
                  <forkCount>1C</forkCount>
                  <reportNameSuffix>computes</reportNameSuffix>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>lint-tests</id>
                <phase>${lint.phase}</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <classpathScope>test</classpathScope>
                  <arguments>
                    <argument>@src/build/lint.options</argument>
                    <argument>--class-path=${lint.directory}/*</argument>
                    <argument>src/build/Lint.java</argument>
                    <argument>src/test/java</argument>
                    <argument>${lint.directory}/lint-tests</argument>
                    <classpath/>
                    <!-- Off: null checks, and rules for an API that others use or for code that runs for long. -->
                    <argument>
                      -XepCompilingTestOnlyCode -Xep:NullAway:OFF -Xep:EqualsIncompatibleType:ERROR -Xep:MissingSummary:OFF
                      -Xep:StringSplitter:OFF -Xep:InlineFormatString:OFF -Xep:AddressSelection:OFF
                      -Xep:ArrayRecordComponent:OFF -Xep:BadImport:OFF -Xep:ByteBufferBackingArray:OFF
                      -Xep:DefaultCharset:OFF -Xep:EnumOrdinal:OFF -Xep:ExposedPrivateType:OFF
                      -Xep:FutureReturnValueIgnored:OFF -Xep:ImmutableEnumChecker:OFF -Xep:ListRemoveAmbiguous:OFF
                      -Xep:NonApiType:OFF -Xep:ReferenceEquality:OFF
                      -Xep:RethrowReflectiveOperationExceptionAsLinkageError:OFF
                    </argument>
                  </arguments>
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
            <groupId>org.apache.maven.plugins</groupId>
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
    <profile>
      <!-- Also makes an application with its own Java, and an installer for this system:
           mvn -q package -Pinstaller, see src/docs/DOWNLOADS.md -->
      <id>installer</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>installer</id>
                <phase>package</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>java</executable>
                  <arguments>
                    <argument>src/build/Installer.java</argument>
                    <argument>${project.build.directory}/vitrine</argument>
                    <argument>${build.version}</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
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
          <version>1.30.2</version>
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
    <profile>
      <!-- mvn -Pbench: how fast the window draws; other benchmarks by name, src/docs/PERFORMANCE.md. -->
      <id>bench</id>
      <properties>
        <bench>dev.vitrine.ui.FrameBench</bench>
        <situations>idle,everyday,failover,seek,dense,sides</situations>
        <glass>Headless</glass>
        <load>burst 100000 1000</load>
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
    <profile>
      <id>format</id>
      <properties>
        <format.action>apply</format.action>
        <format.phase>generate-sources</format.phase>
        <format.verdict.phase>process-sources</format.verdict.phase>
      </properties>
      <build>
        <defaultGoal>process-sources</defaultGoal>
      </build>
    </profile>
  </profiles>
</project>
