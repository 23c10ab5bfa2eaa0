package io.parley.timer;

import org.hibernate.engine.transaction.jta.platform.internal.SunOneJtaPlatform;
import org.hibernate.engine.transaction.jta.platform.spi.JtaPlatform;
import org.hibernate.engine.transaction.jta.platform.spi.JtaPlatformProvider;

/**
 * Tells Hibernate where to find Payara's transactions, which it cannot detect. WildFly configures
 * Hibernate itself and does not use this class.
 */
public final class PayaraTransactions implements JtaPlatformProvider {
  @Override
  public JtaPlatform getProvidedJtaPlatform() {
    return new SunOneJtaPlatform();
  }
}
