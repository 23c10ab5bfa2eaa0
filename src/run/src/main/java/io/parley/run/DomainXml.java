package io.parley.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A Payara domain's {@code domain.xml}, changed while the server is down. Not safe for use by
 * several threads at once.
 */
final class DomainXml {
  private static final String CONFIGURATION = "/domain/configs/config[@name='server-config']";

  private final Path file;
  private final Document document;

  private DomainXml(Path file, Document document) {
    this.file = file;
    this.document = document;
  }

  /** Reads the file of the domain in this directory. */
  static DomainXml of(Path domain) throws IOException {
    Path file = domain.resolve("config").resolve("domain.xml");
    try {
      Document document =
          DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
      return new DomainXml(file, document);
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Gives a network listener its port. */
  void port(String listener, int port) throws IOException {
    listener(listener).setAttribute("port", Integer.toString(port));
  }

  private Element listener(String name) throws IOException {
    return only("network-listener[@name='" + name + "']");
  }

  /** The one element of this kind that the server's own configuration has. */
  private Element only(String kind) throws IOException {
    List<Element> found = find(CONFIGURATION + "//" + kind, document);
    if (found.size() != 1) {
      throw new IOException("%s: got %d elements %s, want one".formatted(file, found.size(), kind));
    }
    return found.get(0);
  }

  /**
   * Binds every listener to loopback, whatever the server's defaults are. Disables the data grid
   * and the message broker, which cannot be bound that way, and the server's usage reports.
   */
  void listenLocally() throws IOException {
    for (String kind : List.of("network-listener", "iiop-listener", "jmx-connector")) {
      for (Element element : find("//" + kind, document)) {
        element.setAttribute("address", "127.0.0.1");
      }
    }
    only("hazelcast-config-specific-configuration").setAttribute("enabled", "false");
    Element broker = document.createElement("jms-service");
    broker.setAttribute("type", "DISABLED");
    broker.setAttribute("default-jms-host", "default_JMS_host");
    Element host = document.createElement("jms-host");
    host.setAttribute("name", "default_JMS_host");
    host.setAttribute("host", "localhost");
    host.setAttribute("port", "${JMS_PROVIDER_PORT}");
    broker.appendChild(host);
    only("network-config").getParentNode().appendChild(broker);
    Element reports = document.createElement("phone-home-runtime-configuration");
    reports.setAttribute("enabled", "false");
    broker.getParentNode().appendChild(reports);
  }

  /** Replaces the server's default port numbers wherever they are configurable. */
  void movePorts(Map<Integer, Integer> to) throws IOException {
    for (Element element : find("//*[@port or @value]", document)) {
      for (String name : List.of("port", "value")) {
        String value = element.getAttribute(name);
        Integer moved = value.matches("[0-9]{4,5}") ? to.get(Integer.valueOf(value)) : null;
        if (moved != null) {
          element.setAttribute(name, moved.toString());
        }
      }
    }
  }

  /**
   * Generates a new admin indicator for the domain. Anyone who knows it can administer without a
   * password, and all servers ship with the same one.
   */
  void drawIndicator() throws IOException {
    for (Element element : find("/domain/secure-admin", document)) {
      element.setAttribute("special-admin-indicator", UUID.randomUUID().toString());
    }
  }

  /** Points {@code java:comp/DefaultDataSource} at another H2 database. */
  void defaultDatabase(String url) throws IOException {
    for (Element property :
        find("//jdbc-connection-pool[@name='H2Pool']/property[@name='URL']", document)) {
      property.setAttribute("value", url);
    }
  }

  /** Sets these system properties of the server and keeps the others. */
  void systemProperties(Map<String, String> properties) throws IOException {
    Element server = find("/domain/servers/server[@name='server']", document).get(0);
    List<Element> present = find("system-property", server);
    properties.forEach(
        (name, value) -> {
          Element property =
              present.stream()
                  .filter(element -> element.getAttribute("name").equals(name))
                  .findFirst()
                  .orElseGet(
                      () ->
                          (Element) server.appendChild(document.createElement("system-property")));
          property.setAttribute("name", name);
          property.setAttribute("value", value);
        });
  }

  void write() throws IOException {
    Secrets.close(file);
    try {
      TransformerFactory.newInstance()
          .newTransformer()
          .transform(new DOMSource(document), new StreamResult(file.toFile()));
    } catch (TransformerException e) {
      throw new IOException(file + " cannot be written: " + e.getMessage(), e);
    }
  }

  private static List<Element> find(String path, org.w3c.dom.Node from) throws IOException {
    try {
      NodeList found =
          (NodeList)
              XPathFactory.newInstance().newXPath().evaluate(path, from, XPathConstants.NODESET);
      List<Element> elements = new ArrayList<>();
      for (int i = 0; i < found.getLength(); i++) {
        elements.add((Element) found.item(i));
      }
      return elements;
    } catch (XPathExpressionException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
