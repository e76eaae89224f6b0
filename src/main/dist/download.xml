<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <!-- target/vitrine-VERSION.zip: target/vitrine with the JavaFX of all systems. -->
  <id>download</id>
  <formats><format>zip</format></formats>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/vitrine</directory>
      <outputDirectory>.</outputDirectory>
      <excludes>
        <exclude>bin/vitrine</exclude>
        <!-- An older build may have left it. -->
        <exclude>lib/vitrine.aot</exclude>
        <exclude>lib/javafx-graphics-*.jar</exclude>
        <!-- Empty: these only name the jars of the systems. -->
        <exclude>lib/javafx-*-${javafx.version}.jar</exclude>
      </excludes>
    </fileSet>
    <fileSet>
      <directory>${project.build.directory}/vitrine/bin</directory>
      <outputDirectory>bin</outputDirectory>
      <includes><include>vitrine</include></includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${javafx.directory}</directory>
      <outputDirectory>lib/javafx</outputDirectory>
    </fileSet>
  </fileSets>
</assembly>
