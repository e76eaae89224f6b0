<?xml version="1.0" encoding="UTF-8"?>
<!-- The formatter and Error Prone. -Pall checks with both, and -Pformat formats. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>window</artifactId>
    <version>1</version>
    <relativePath>window.xml</relativePath>
  </parent>
  <artifactId>lint</artifactId>
  <packaging>pom</packaging>

  <properties>
    <!-- The formatter checks with -Pall; -Pformat applies it, to a part with -Dformat.only=engine/log/ -->
    <format.action>check</format.action>
    <format.phase>none</format.phase>
    <format.verdict.phase>none</format.verdict.phase>
    <format.only>src</format.only>
    <formatter.directory>${project.build.directory}/formatter</formatter.directory>
    <lint.phase>none</lint.phase>
    <lint.directory>${project.build.directory}/lint</lint.directory>
    <!-- MixedMutabilityReturnType asks for Guava's collections. -->
    <lint.source.flags>
      -Xep:MixedMutabilityReturnType:OFF
      -Xep:EqualsIncompatibleType:ERROR -Xep:MissingSummary:OFF -Xep:StringSplitter:OFF
      -Xep:InlineFormatString:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=dev.vitrine
      -XepOpt:NullAway:JSpecifyMode=false
      -XepOpt:NullAway:ExcludedFieldAnnotations=picocli.CommandLine.Spec,picocli.CommandLine.Option,picocli.CommandLine.Parameters,picocli.CommandLine.ParentCommand
    </lint.source.flags>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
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
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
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
                  <version>33.8.0-jre</version>
                </artifactItem>
                <artifactItem>
                  <groupId>com.google.guava</groupId>
                  <artifactId>failureaccess</artifactId>
                  <version>1.0.3</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.commonmark</groupId>
                  <artifactId>commonmark</artifactId>
                  <version>0.33.0</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.commonmark</groupId>
                  <artifactId>commonmark-ext-gfm-tables</artifactId>
                  <version>0.33.0</version>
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
                  <version>2.54.0</version>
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
                  <version>0.14.4</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.checkerframework</groupId>
                  <artifactId>dataflow-nullaway</artifactId>
                  <version>4.3.1</version>
                </artifactItem>
                <artifactItem>
                  <groupId>org.checkerframework</groupId>
                  <artifactId>checker-qual</artifactId>
                  <version>4.5.0</version>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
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
                  -Xep:FutureReturnValueIgnored:OFF -Xep:ImmutableEnumChecker:OFF -Xep:ListRemoveAmbiguous:OFF -Xep:MixedMutabilityReturnType:OFF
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

  <profiles>
    <profile>
      <id>all</id>
      <properties>
        <format.phase>generate-sources</format.phase>
        <format.verdict.phase>process-sources</format.verdict.phase>
        <lint.phase>process-test-classes</lint.phase>
      </properties>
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
