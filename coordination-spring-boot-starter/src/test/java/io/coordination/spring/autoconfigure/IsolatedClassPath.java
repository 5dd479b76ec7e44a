package io.coordination.spring.autoconfigure;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs code on an isolated classpath, from which all classes are loaded again. */
final class IsolatedClassPath {

    private IsolatedClassPath() {}

    /** Returns the classpath of the tests. */
    static List<Path> testClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .toList();
    }

    /** Invokes a public static method, and returns its result. */
    @SuppressWarnings("unchecked")
    static List<String> call(List<Path> classPath, Class<?> type, String method, Object... arguments) throws Exception {
        URL[] urls = new URL[classPath.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = classPath.get(i).toUri().toURL();
        }
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            return (List<String>) loader.loadClass(type.getName())
                    .getMethod(
                            method, Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new))
                    .invoke(null, arguments);
        } finally {
            thread.setContextClassLoader(original);
        }
    }
}
