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

  <artifactId>kvorum-archetype-storage</artifactId>
  <name>Kvorum archetype: storage</name>
  <description>Makes a project for a storage, with its contract tests.</description>

  <properties>
    <example.package>wholefile</example.package>
    <example.name>whole-file</example.name>
    <example.prefix>WholeFile</example.prefix>
    <example.sources>WholeFilePlugin.java WholeFileStorage.java RowMaps.java RowFile.java</example.sources>
    <example.tests>WholeFileContractTest.java WholeFileInSimulation.java WholeFileSimulationTest.java</example.tests>
    <gap.code>frozen = true;</gap.code>
    <gap.replacement>// TODO STO-5: later batches change these rows. Decide how a snapshot keeps its own: copies, or versions.</gap.replacement>
  </properties>
</project>
