package io.kvorum.ctl.output;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthRoleListResponse;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthUserGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserListResponse;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;
import io.kvorum.cli.output.View;
import io.kvorum.cli.text.Quoted;
import io.kvorum.cli.text.Ranges;

/** The output of the user and role commands that change nothing (T282–T305). */
public final class AuthViews {
    private static final String NO_END = "\t[, <open ended>\n";

    private AuthViews() {}

    /** A user's roles. */
    public static View user(String name, AuthUserGetResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("User: " + name).print("Roles:");
                for (String role : response.getRolesList()) {
                    out.print(" " + role);
                }
                out.print("\n");
            }

            @Override
            protected void json(Json json) {
                json.begin('{').header(response.hasHeader(), response.getHeader());
                json.texts("roles", response.getRolesList()).end('}');
            }
        };
    }

    /** All users. */
    public static View users(AuthUserListResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                for (String user : response.getUsersList()) {
                    out.line(user);
                }
            }

            @Override
            protected void json(Json json) {
                json.begin('{').header(response.hasHeader(), response.getHeader());
                json.texts("users", response.getUsersList()).end('}');
            }
        };
    }

    /** All roles. */
    public static View roles(AuthRoleListResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                for (String role : response.getRolesList()) {
                    out.line(role);
                }
            }

            @Override
            protected void json(Json json) {
                json.begin('{').header(response.hasHeader(), response.getHeader());
                json.texts("roles", response.getRolesList()).end('}');
            }

            @Override
            protected boolean fields(Fields fields) {
                StringBuilder roles = new StringBuilder();
                for (String role : response.getRolesList()) {
                    roles.append(' ').append(Quoted.quote(role));
                }
                fields.header(response.getHeader()).line("Roles", roles.isEmpty() ? "" : roles.substring(1));
                return true;
            }
        };
    }

    /** Whether authentication is enabled. */
    public static View status(AuthStatusResponse response) {
        return new ResponseView<>(response) {
            @Override
            protected void simple(Output out, boolean hex) {
                out.line("Authentication Status: " + response.getEnabled());
                out.line("AuthRevision: " + Long.toUnsignedString(response.getAuthRevision()));
            }

            @Override
            protected void json(Json json) {
                json.begin('{')
                        .header(response.hasHeader(), response.getHeader())
                        .truth("enabled", response.getEnabled())
                        .unsigned("authRevision", response.getAuthRevision())
                        .end('}');
            }
        };
    }

    /** A role's permissions. */
    public static View role(String name, AuthRoleGetResponse response) {
        return new RoleView(name, response);
    }

    private static final class RoleView extends ResponseView<AuthRoleGetResponse> {
        private final String name;

        RoleView(String name, AuthRoleGetResponse response) {
            super(response);
            this.name = name;
        }

        @Override
        protected void simple(Output out, boolean hex) {
            boolean everything = name.equals("root") && response.getPermCount() == 0;
            out.line("Role " + name).line("KV Read:");
            out.print(everything ? NO_END : "");
            permissions(out, Permission.Type.READ);
            out.line("KV Write:");
            out.print(everything ? NO_END : "");
            permissions(out, Permission.Type.WRITE);
        }

        private void permissions(Output out, Permission.Type type) {
            for (Permission permission : response.getPermList()) {
                if (permission.getPermType() == type || permission.getPermType() == Permission.Type.READWRITE) {
                    range(out, permission.getKey(), permission.getRangeEnd());
                }
            }
        }

        /** Prints the key range of a permission (T291). */
        private static void range(Output out, ByteString key, ByteString end) {
            if (end.isEmpty()) {
                out.print("\t").print(key).print("\n");
                return;
            }
            out.print("\t[").print(key).print(", ");
            if (end.equals(Ranges.NO_END)) {
                out.print("<open ended>");
            } else {
                out.print(end).print(")");
            }
            if (!key.isEmpty() && Ranges.prefixEnd(key).equals(end)) {
                out.print(" (prefix ").print(key).print(")");
            }
            out.print("\n");
        }

        @Override
        protected void json(Json json) {
            json.begin('{').header(response.hasHeader(), response.getHeader());
            if (response.getPermCount() > 0) {
                json.begin("perm", '[');
                for (Permission permission : response.getPermList()) {
                    json.begin('{')
                            .number("permType", permission.getPermTypeValue())
                            .bytes("key", permission.getKey())
                            .bytes("range_end", permission.getRangeEnd())
                            .end('}');
                }
                json.end(']');
            }
            json.end('}');
        }

        @Override
        protected boolean fields(Fields fields) {
            fields.header(response.getHeader());
            for (Permission permission : response.getPermList()) {
                fields.line("PermType", " " + permission.getPermType().name())
                        .quoted("Key", permission.getKey())
                        .quoted("RangeEnd", permission.getRangeEnd());
            }
            return true;
        }
    }
}
