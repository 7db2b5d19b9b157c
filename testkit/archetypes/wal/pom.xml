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

  <artifactId>kvorum-archetype-wal</artifactId>
  <name>Kvorum archetype: wal</name>
  <description>Makes a project for a write-ahead log, with its contract tests.</description>

  <properties>
    <example.package>singlefile</example.package>
    <example.name>single-file</example.name>
    <example.prefix>SingleFile</example.prefix>
    <example.sources>SingleFilePlugin.java SingleFileLog.java RecordFile.java</example.sources>
    <example.tests>SingleFileContractTest.java SingleFileSimulationTest.java</example.tests>
    <gap.code>requireWriter();</gap.code>
    <gap.replacement>// TODO WAL-1: two threads could mix their records. Decide how to refuse the second; requireWriter is one way.</gap.replacement>
  </properties>
</project>
