<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>${groupId}</groupId>
  <artifactId>${artifactId}</artifactId>
  <version>${version}</version>

  <properties>
    <kvorum.version>@version@</kvorum.version>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <!-- The server has it -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-spi</artifactId>
      <version>${kvorum.version}</version>
      <scope>provided</scope>
    </dependency>
#if ("@archetype@" == "kvorum-archetype-client-transport")
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-api</artifactId>
      <version>${kvorum.version}</version>
      <scope>provided</scope>
      <exclusions>
        <!-- A plug-in does not see the server's gRPC -->
        <exclusion>
          <groupId>io.grpc</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
#end
    <!-- The contract kit; brings JUnit 5 and AssertJ -->
    <dependency>
      <groupId>io.kvorum</groupId>
      <artifactId>kvorum-tck</artifactId>
      <version>${kvorum.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- What Maven 3.8 takes without a version is too old: its surefire runs no JUnit 5 test, and says SUCCESS -->
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
      </plugin>
    </plugins>
  </build>
</project>
