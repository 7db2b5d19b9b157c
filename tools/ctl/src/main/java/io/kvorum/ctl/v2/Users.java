package io.kvorum.ctl.v2;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.kvorum.api.json.JsonText;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Output;
import io.kvorum.cli.process.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Commands on the users and roles of the v2 API. */
final class Users {
    private static final String USERS = "/v2/auth/users/";
    private static final String ROLES = "/v2/auth/roles/";

    private final Http http;
    private final Options options;
    private final Supplier<String> password;
    private final Output out;

    /** @param password prompts for a new password */
    Users(Http http, Options options, Supplier<String> password, Output out) {
        this.http = http;
        this.options = options;
        this.password = password;
        this.out = out;
    }

    private String name(String kind) {
        if (options.words().isEmpty()) {
            throw Members.plain("Please provide a " + kind);
        }
        return options.words().get(0);
    }

    private JsonObject get(String path) {
        return http.send("GET", path, "", false).json().getAsJsonObject();
    }

    private void list(String path, String all, String one) {
        JsonElement found = get(path).get(all);
        if (found != null && found.isJsonArray()) {
            for (JsonElement each : found.getAsJsonArray()) {
                out.line(each.isJsonObject() ? Http.text(each.getAsJsonObject(), one) : each.getAsString());
            }
        }
    }

    void user(String command) {
        if (command.equals("list")) {
            list("/v2/auth/users", "users", "user");
            return;
        }
        String name = name("username");
        switch (command) {
            case "add" -> {
                int colon = name.indexOf(':');
                String secret = colon < 0 ? password.get() : name.substring(colon + 1);
                String user = colon < 0 ? name : name.substring(0, colon);
                setPassword(user, secret);
                out.line("User " + user + " created");
            }
            case "get" -> {
                StringBuilder roles = new StringBuilder();
                JsonElement granted = get(USERS + name).get("roles");
                if (granted != null && granted.isJsonArray()) {
                    for (JsonElement role : granted.getAsJsonArray()) {
                        roles.append(' ');
                        roles.append(
                                role.isJsonObject() ? Http.text(role.getAsJsonObject(), "role") : role.getAsString());
                    }
                }
                out.line("User: " + name).line("Roles: " + roles);
            }
            case "remove" -> {
                http.send("DELETE", USERS + name, "", false);
                out.line("User " + name + " removed");
            }
            case "passwd" -> {
                setPassword(name, password.get());
                out.line("Password updated");
            }
            default -> {
                if (options.text("roles", "").isEmpty()) {
                    throw Members.plain("No roles specified; please use `--roles`");
                }
                change(USERS, "user", name, ",\"" + command + "\":" + list(options.text("roles", "")));
                out.line("User " + name + " updated");
            }
        }
    }

    private void setPassword(String user, String secret) {
        try {
            Passwords.requireUsable(secret);
        } catch (Failure unusable) {
            throw Members.plain(unusable.message());
        }
        change(USERS, "user", user, ",\"password\":" + JsonText.quote(secret));
    }

    private static String list(String names) {
        List<String> quoted = new ArrayList<>();
        for (String name : names.split(",")) {
            quoted.add(JsonText.quote(name));
        }
        return "[" + String.join(",", quoted) + "]";
    }

    private void change(String path, String kind, String name, String more) {
        http.send("PUT", path + name, "{\"" + kind + "\":" + JsonText.quote(name) + more + "}", false);
    }

    void role(String command) {
        if (command.equals("list")) {
            list("/v2/auth/roles", "roles", "role");
            return;
        }
        String name = name("role name");
        switch (command) {
            case "add" -> {
                if (exists(name)) {
                    throw Members.plain("Role " + name + " already exists");
                }
                change(ROLES, "role", name, "");
                out.line("Role " + name + " created");
            }
            case "get" -> {
                JsonObject permissions =
                        get(ROLES + name).getAsJsonObject("permissions").getAsJsonObject("kv");
                out.line("Role: " + name).line("KV Read:");
                paths(permissions.get("read"));
                out.line("KV Write:");
                paths(permissions.get("write"));
            }
            case "remove" -> {
                http.send("DELETE", ROLES + name, "", false);
                out.line("Role " + name + " removed");
            }
            default -> permit(command, name);
        }
    }

    private boolean exists(String role) {
        try {
            get(ROLES + role);
            return true;
        } catch (Failure unknown) {
            return false;
        }
    }

    private void paths(JsonElement paths) {
        if (paths != null && paths.isJsonArray()) {
            for (JsonElement path : paths.getAsJsonArray()) {
                out.line("\t" + path.getAsString());
            }
        }
    }

    private void permit(String command, String name) {
        String path = options.text("path", "");
        if (path.isEmpty()) {
            throw Members.plain("No path specified; please use `--path`");
        }
        boolean both = options.isOn("readwrite") || options.isOn("rw");
        int kinds = (both ? 1 : 0) + (options.isOn("read") ? 1 : 0) + (options.isOn("write") ? 1 : 0);
        if (kinds != 1) {
            throw Members.plain("Please specify exactly one of --read, --write or --readwrite");
        }
        String paths = list(path);
        change(
                ROLES,
                "role",
                name,
                ",\"" + command + "\":{\"kv\":{\"read\":" + (both || options.isOn("read") ? paths : "[]")
                        + ",\"write\":" + (both || options.isOn("write") ? paths : "[]") + "}}");
        out.line("Role " + name + " updated");
    }

    void auth(String command) {
        http.send(command.equals("enable") ? "PUT" : "DELETE", "/v2/auth/enable", "", false);
        out.line(command.equals("enable") ? "Authentication Enabled" : "Authentication Disabled");
    }
}
