package io.parley.it.server;

import org.jboss.arquillian.container.spi.ConfigurationException;
import org.jboss.arquillian.container.spi.client.container.ContainerConfiguration;

/** A container's settings in arquillian.xml. Tests use its name to choose the server it starts. */
public final class NodeContainerConfiguration implements ContainerConfiguration {
  private String node;

  public String getNode() {
    return node;
  }

  public void setNode(String node) {
    this.node = node;
  }

  @Override
  public void validate() throws ConfigurationException {
    if (node == null) {
      throw new ConfigurationException("node: got nothing, want the node's id");
    }
  }
}
