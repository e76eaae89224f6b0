<?xml version="1.0" encoding="UTF-8"?>
<!-- The versions of the plugins, and the choice of the JDK. In a phase, the plugins run in this order. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.vitrine.build</groupId>
  <artifactId>tools</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <javafx.excluded>nothing</javafx.excluded>
  </properties>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-help-plugin</artifactId>
        <version>3.6.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>3.10</version>
                  <message>Vitrine needs Maven 3.10 or newer: https://maven.apache.org/download.cgi</message>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <!-- Before the toolchains plugin. The scripts choose the JDK, the number of JVMs for tests, and the version. -->
            <id>computer</id>
            <phase>validate</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <source>
                String setting(String name) {
                    return session.getUserProperties().getProperty(name, project.getProperties().getProperty(name));
                }
                for (String script : new String[] {"jdk", "forks", "version"}) {
                    source(new File(project.getBasedir(), "src/build/" + script + ".bsh").getPath());
                }
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>3.2.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <!-- Gives the other plugins the JDK that jdk.bsh has chosen. -->
            <goals><goal>toolchain</goal></goals>
            <configuration><toolchains><jdk/></toolchains></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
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
        <artifactId>maven-assembly-plugin</artifactId>
        <version>3.8.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- JavaFX's POMs name no jars for this Java of Maven, and would fail before jdk.bsh chooses them. -->
      <id>windows-on-arm</id>
      <activation><os><family>windows</family><arch>!amd64</arch></os></activation>
      <properties><javafx.excluded>org.openjfx</javafx.excluded></properties>
    </profile>
  </profiles>
</project>
