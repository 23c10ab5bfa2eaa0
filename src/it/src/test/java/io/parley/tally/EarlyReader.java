package io.parley.tally;

import io.parley.client.Codec;
import io.parley.client.Parley;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.inject.Inject;

/** Calls Parley while its application starts, and prints the outcome. */
@Singleton
@Startup
public class EarlyReader {
  @Inject private Parley parley;

  @PostConstruct
  void read() {
    try {
      System.out.println("Early read: " + parley.register("early", Codec.text()).get());
    } catch (RuntimeException e) {
      System.out.println("Early read: " + e);
    }
  }
}
