package io.kvorum.server.plugin;

import java.util.Map;

/** A library in a version, as Maven names it. */
record Library(String group, String artifact, String version) {
    /** Of those that come in many pieces: what gives them all one version. */
    private static final Map<String, String> BOMS = Map.of(
            "io.netty", "io.netty:netty-bom",
            "io.grpc", "io.grpc:grpc-bom",
            "com.google.protobuf", "com.google.protobuf:protobuf-bom",
            "com.fasterxml.jackson.core", "com.fasterxml.jackson:jackson-bom");

    /** Whether a jar of this name, without its ending, is this library in whatever version. */
    boolean isIn(String jar) {
        return jar.startsWith(artifact + "-") && versionIn(jar).matches("\\d.*");
    }

    /** Behind the version, a jar's name may tell its platform. */
    boolean hasItsVersionIn(String jar) {
        return (versionIn(jar) + "-").startsWith(version + "-");
    }

    String versionIn(String jar) {
        return jar.substring(artifact.length() + 1);
    }

    /**
     * The section of a POM that makes a build take this version. What a POM itself manages holds against its parent's, and POMs from
     * start pages have no such section yet.
     */
    String remedy() {
        String bom = BOMS.get(group);
        String[] name = (bom == null ? group + ":" + artifact : bom).split(":");
        return "Add this to your POM; if it already has a <dependencyManagement> section, put the"
                + " <dependency> first in it: <dependencyManagement><dependencies><dependency><groupId>"
                + name[0] + "</groupId><artifactId>" + name[1] + "</artifactId><version>" + version
                + "</version>" + (bom == null ? "" : "<type>pom</type><scope>import</scope>")
                + "</dependency></dependencies></dependencyManagement>";
    }
}
