package io.parley.app.load.table;

import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** A cursor over the elements of one XML file in a workbook. It ignores namespaces. */
final class XmlPart {
  private final XMLStreamReader xml;

  XmlPart(InputStream in) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    // The value 0 lifts these limits. Without a DTD, they would only count escaped characters such
    // as ampersands, and so refuse large sheets.
    for (String limit : List.of("totalEntitySizeLimit", "maxGeneralEntitySizeLimit")) {
      factory.setProperty("http://www.oracle.com/xml/jaxp/properties/" + limit, "0");
    }
    this.xml = factory.createXMLStreamReader(in);
  }

  /** Moves to the next element at any depth, unless one with this name ends first. */
  boolean nextIn(String parent) throws XMLStreamException {
    while (xml.hasNext()) {
      xml.next();
      if (xml.isStartElement() || (xml.isEndElement() && is(parent))) {
        return xml.isStartElement();
      }
    }
    return false;
  }

  boolean is(String name) {
    return xml.getLocalName().equals(name);
  }

  /** Empty if the element lacks it. */
  String attribute(String name) {
    return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
  }

  String text() throws XMLStreamException {
    return xml.getElementText();
  }

  /** Joins the runs of a formatted text, without the phonetic guides that follow them. */
  String richText() throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    boolean phonetic = false;
    for (String parent = xml.getLocalName(); nextIn(parent); ) {
      phonetic |= is("rPh");
      text.append(is("t") && !phonetic ? text() : "");
    }
    return text.toString();
  }
}
