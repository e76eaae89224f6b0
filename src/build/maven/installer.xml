<?xml version="1.0" encoding="UTF-8"?>
<!-- -Pinstaller: the installer for this system. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.vitrine.build</groupId>
    <artifactId>archive</artifactId>
    <version>1</version>
    <relativePath>archive.xml</relativePath>
  </parent>
  <artifactId>installer</artifactId>
  <packaging>pom</packaging>

  <profiles>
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
  </profiles>
</project>
