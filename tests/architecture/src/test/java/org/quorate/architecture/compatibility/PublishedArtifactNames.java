package org.quorate.architecture.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Lists the Maven coordinates that applications depend on, and the Java modules that export the packages of the API. */
final class PublishedArtifactNames {
    private static final List<String> PUBLISHED = List.of("client", "embedded", "testkit", "pmxcfs");

    private static final Pattern MODULE = Pattern.compile("(?m)^module ([\\w.]+) \\{");
    private static final Pattern UNQUALIFIED_EXPORT = Pattern.compile("(?m)^ +exports ([\\w.]+);");

    /** A module of the build, with the coordinates of the dependencies that it passes on to applications. */
    private record Artifact(Path directory, List<String> dependencies) {}

    private PublishedArtifactNames() {}

    /** Reads the POMs and module declarations below the root of the repository. */
    static Set<String> names(Path root) throws IOException, ParserConfigurationException, SAXException {
        Map<String, Artifact> build = build(root);
        ApiStubs classes = new ApiStubs(ApiStubs.classPath());
        Set<String> apiPackages = classes.reachableFrom(classes.documentedTypes()).keySet().stream()
                .map(ApiStubs::packageOf)
                .collect(Collectors.toSet());
        Set<String> names = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>();
        PUBLISHED.stream()
                .map(name -> "org.quorate:quorate-" + name)
                .filter(build::containsKey)
                .forEach(open::add);
        while (!open.isEmpty()) {
            String coordinates = open.remove();
            Artifact own = build.get(coordinates);
            if (names.add("artifact " + coordinates) && own != null) {
                open.addAll(own.dependencies());
                String declaration = Files.readString(own.directory().resolve("src/main/java/module-info.java"));
                Matcher module = MODULE.matcher(declaration);
                if (module.find()) {
                    String prefix = "artifact %s module %s".formatted(coordinates, module.group(1));
                    names.add(prefix);
                    UNQUALIFIED_EXPORT
                            .matcher(declaration)
                            .results()
                            .map(export -> export.group(1))
                            .filter(apiPackages::contains)
                            .forEach(exported -> names.add(prefix + " exports " + exported));
                }
            }
        }
        return names;
    }

    private static Map<String, Artifact> build(Path root)
            throws IOException, ParserConfigurationException, SAXException {
        Element parent = pom(root);
        Map<String, Artifact> build = new HashMap<>();
        for (Element module : children(parent, "modules", "module")) {
            Path directory = root.resolve(module.getTextContent());
            Element project = pom(directory);
            String group = text(children(project, "groupId").isEmpty() ? parent : project, "groupId");
            List<String> dependencies = new ArrayList<>(passedOn(parent));
            dependencies.addAll(passedOn(project));
            build.put(group + ':' + text(project, "artifactId"), new Artifact(directory, dependencies));
        }
        return build;
    }

    private static List<String> passedOn(Element project) {
        return children(project, "dependencies", "dependency").stream()
                .filter(dependency -> !text(dependency, "optional").equals("true"))
                .filter(dependency -> Set.of("", "compile", "runtime").contains(text(dependency, "scope")))
                .map(dependency -> text(dependency, "groupId") + ':' + text(dependency, "artifactId"))
                .toList();
    }

    private static Element pom(Path directory) throws IOException, ParserConfigurationException, SAXException {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(directory.resolve("pom.xml").toFile())
                .getDocumentElement();
    }

    private static String text(Element parent, String tag) {
        return children(parent, tag).stream()
                .map(Element::getTextContent)
                .findFirst()
                .orElse("");
    }

    private static List<Element> children(Element parent, String list, String item) {
        return children(parent, list).stream()
                .flatMap(each -> children(each, item).stream())
                .toList();
    }

    private static List<Element> children(Element parent, String tag) {
        List<Element> found = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element && element.getTagName().equals(tag)) {
                found.add(element);
            }
        }
        return found;
    }
}
