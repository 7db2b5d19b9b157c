package io.kvorum.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;

/** Names and addresses of hosts. Blocks. */
public interface NameLookup {
    /** The name servers of this machine. */
    NameLookup SYSTEM = new NameLookup() {
        @Override
        public List<String> namesOf(String address) {
            try {
                // Java gives back the address itself unless the name leads to it: nobody gets in by what he says of
                // himself.
                String name = InetAddress.getByName(address).getCanonicalHostName();
                return name.equals(address) ? List.of() : List.of(name);
            } catch (UnknownHostException none) {
                return List.of();
            }
        }

        @Override
        public List<String> addressesOf(String name) {
            try {
                return Arrays.stream(InetAddress.getAllByName(name))
                        .map(InetAddress::getHostAddress)
                        .toList();
            } catch (UnknownHostException none) {
                return List.of();
            }
        }
    };

    /** The names of an address; empty if it has none. */
    List<String> namesOf(String address);

    /** The addresses of a name; empty if it has none. */
    List<String> addressesOf(String name);
}
