package io.parley.it.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.w3c.dom.Text;
import org.xml.sax.SAXException;

/**
 * A server's XML configuration: each element with its name and text, and each attribute.
 *
 * @param says maps each location to the attribute's value; elements have no value
 */
public record ConfigurationFile(Map<String, String> says) {
  private static final List<String> NAMES =
      List.of("name", "id", "ref", "module", "jndi-name", "category");

  /** Node-specific settings, and those that Payara adds whenever it saves the file. */
  private static final List<String> OTHERS =
      List.of("port", "address", "special-admin-indicator", "version");

  static ConfigurationFile read(Path file) throws IOException {
    Map<String, String> says = new TreeMap<>();
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
      read(factory.newDocumentBuilder().parse(file.toFile()).getDocumentElement(), "", says);
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException(file.toString(), e);
    }
    return new ConfigurationFile(says);
  }

  private static void read(Element element, String parent, Map<String, String> says) {
    StringBuilder place = new StringBuilder(parent + "/" + element.getTagName());
    NAMES.stream()
        .filter(element::hasAttribute)
        .forEach(name -> place.append('[').append(element.getAttribute(name)).append(']'));
    for (Node in = element.getFirstChild(); in != null; in = in.getNextSibling()) {
      if (in instanceof Text text) {
        place.append(text.getData().strip());
      }
    }
    says.put(place.toString(), "");
    NamedNodeMap attributes = element.getAttributes();
    for (int i = 0; i < attributes.getLength(); i++) {
      Node attribute = attributes.item(i);
      if (!OTHERS.contains(attribute.getNodeName())) {
        says.put(place + "@" + attribute.getNodeName(), attribute.getNodeValue());
      }
    }
    for (Node in = element.getFirstChild(); in != null; in = in.getNextSibling()) {
      if (in instanceof Element child) {
        read(child, place.toString(), says);
      }
    }
  }

  /** Lists the changes. Ignores removed attributes, because they may have held the default. */
  public List<String> changedSince(ConfigurationFile before) {
    return before.says.entrySet().stream()
        .filter(
            old ->
                says.containsKey(old.getKey())
                    ? !says.get(old.getKey()).equals(old.getValue())
                    : old.getValue().isEmpty())
        .map(old -> old.getKey() + " " + old.getValue())
        .toList();
  }
}
