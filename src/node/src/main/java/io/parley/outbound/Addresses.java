package io.parley.outbound;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hc.client5.http.DnsResolver;

/**
 * A DNS resolver that rotates a host's addresses by one after each call that could not connect. One
 * call may have too little time for all addresses, and would otherwise always try the same ones.
 * Thread-safe.
 */
final class Addresses implements DnsResolver {
  private final DnsResolver resolver;
  private final Map<String, Integer> failures = new ConcurrentHashMap<>();

  Addresses(DnsResolver resolver) {
    this.resolver = resolver;
  }

  void failed(String host) {
    failures.merge(host, 1, Integer::sum);
  }

  @Override
  public InetAddress[] resolve(String host) throws UnknownHostException {
    InetAddress[] addresses = resolver.resolve(host).clone();
    Collections.rotate(Arrays.asList(addresses), -failures.getOrDefault(host, 0));
    return addresses;
  }

  @Override
  public String resolveCanonicalHostname(String host) throws UnknownHostException {
    return resolver.resolveCanonicalHostname(host);
  }
}
