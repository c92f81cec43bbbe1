package dev.mainstay.e2e.upstream;

import dev.mainstay.e2e.lab.LabException;
import java.io.IOException;
import java.io.StringReader;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * The result of one of Kubernetes' tests.
 *
 * @param name without the labels in brackets
 * @param status as Ginkgo names it, for example passed, failed, skipped or timedout
 */
record Spec(String name, String status) {
  static final String LABEL = "Feature:LoadBalancer";

  boolean passed() {
    return status.equals("passed");
  }

  /**
   * Reads the tests that have {@link #LABEL} and a match of {@code only} in their names from a
   * JUnit report, which lists all others as skipped.
   */
  static List<Spec> of(String report, Pattern only) {
    NodeList cases;
    try {
      cases =
          DocumentBuilderFactory.newDefaultInstance()
              .newDocumentBuilder()
              .parse(new InputSource(new StringReader(report)))
              .getElementsByTagName("testcase");
    } catch (IOException | ParserConfigurationException | SAXException e) {
      throw new LabException("cannot read the JUnit report", e);
    }
    return IntStream.range(0, cases.getLength())
        .mapToObj(i -> (Element) cases.item(i))
        .filter(test -> test.getAttribute("name").contains("[" + LABEL + "]"))
        .filter(test -> only.matcher(test.getAttribute("name")).find())
        .map(
            test ->
                new Spec(
                    test.getAttribute("name").replaceAll(" ?\\[[^]]*]", "").strip(),
                    test.getAttribute("status")))
        .sorted(Comparator.comparing(Spec::name))
        .toList();
  }
}
