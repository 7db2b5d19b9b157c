package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * Finds endpoints in DNS SRV records ({@code etcdctl --discovery-srv}): first {@code _etcd-client-ssl._tcp}, which uses TLS,
 * then {@code _etcd-client._tcp}. Lookups block. Thread-safe.
 */
public final class DnsDiscovery {
    private final String server;

    /** Uses the system's DNS servers. */
    public DnsDiscovery() {
        this("");
    }

    /** Uses the DNS server at this {@code host:port}. */
    public DnsDiscovery(String server) {
        this.server = server;
    }

    /**
     * Returns the endpoints, ordered by SRV priority and weight.
     *
     * @param domain such as {@code example.com}
     * @param cluster the suffix that tells clusters in one domain apart ({@code --discovery-srv-name}); empty for none
     * @throws EtcdException if there are no records, or no DNS server responds
     */
    public List<String> endpoints(String domain, String cluster) {
        String end = (cluster.isEmpty() ? "" : "-" + cluster) + "._tcp." + domain;
        List<String> found = new ArrayList<>();
        try {
            add(found, "https://", "_etcd-client-ssl" + end);
            add(found, "http://", "_etcd-client" + end);
        } catch (NamingException failure) {
            if (found.isEmpty()) {
                Throwable cause = failure.getRootCause() == null ? failure : failure.getRootCause();
                throw EtcdException.unreached("lookup of " + domain + ": " + cause.getMessage(), failure);
            }
        }
        if (found.isEmpty()) {
            throw EtcdException.unreached(
                    "DNS discovery found no endpoints: there is no SRV record for _etcd-client" + end, null);
        }
        return found;
    }

    // JNDI wants this table, and the URL begins with "dns:" whatever the domain is: nothing is deserialized.
    @SuppressWarnings({"BanJNDI", "JdkObsolete"})
    private void add(List<String> endpoints, String scheme, String service) throws NamingException {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        DirContext context = new InitialDirContext(environment);
        try {
            String url = server.isEmpty() ? "dns:/" + service : "dns://" + server + "/" + service;
            Attribute records = context.getAttributes(url, new String[] {"SRV"}).get("SRV");
            List<String[]> parts = new ArrayList<>(); // priority, weight, port, target
            NamingEnumeration<?> all = records == null ? null : records.getAll();
            while (all != null && all.hasMore()) {
                parts.add(all.next().toString().split(" "));
            }
            parts.sort(Comparator.comparingInt((String[] record) -> Integer.parseInt(record[0]))
                    .thenComparingInt(record -> -Integer.parseInt(record[1])));
            for (String[] record : parts) {
                endpoints.add(scheme + record[3].replaceFirst("\\.$", "") + ":" + record[2]);
            }
        } catch (NameNotFoundException none) {
            // The other service may be there.
        } finally {
            context.close();
        }
    }
}
