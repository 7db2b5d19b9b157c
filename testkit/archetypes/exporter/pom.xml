<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.kvorum</groupId>
    <artifactId>kvorum-archetypes</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>kvorum-archetype-exporter</artifactId>
  <name>Kvorum archetype: exporter</name>
  <description>Creates a project for an exporter, with its contract tests.</description>

  <properties>
    <example.package>jsonlines</example.package>
    <example.name>json-lines</example.name>
    <example.prefix>JsonLines</example.prefix>
    <example.sources>JsonLinesPlugin.java JsonLinesExporter.java</example.sources>
    <example.tests>JsonLinesContractTest.java</example.tests>
    <gap.code>snapshot.close();</gap.code>
    <gap.replacement>// TODO EXP-5: the storage keeps old rows while the snapshot is open. Decide when to call snapshot.close().</gap.replacement>
  </properties>
</project>
