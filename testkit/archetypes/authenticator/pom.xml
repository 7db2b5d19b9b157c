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

  <artifactId>kvorum-archetype-authenticator</artifactId>
  <name>Kvorum archetype: authenticator</name>
  <description>Generates a project for an authenticator, with its contract tests.</description>

  <properties>
    <example.package>units</example.package>
    <example.name>units</example.name>
    <example.prefix>Units</example.prefix>
    <example.sources>UnitsPlugin.java UnitsAuthenticator.java</example.sources>
    <example.tests>UnitsContractTest.java</example.tests>
    <gap.code>units.contains(rootUnit);</gap.code>
    <gap.replacement>units.contains("root"); // TODO AUT-5: any unit named root is root. Decide which setting grants root.</gap.replacement>
  </properties>
</project>
