package io.coordination.compatibility.data;

import io.coordination.jdbc.JobTable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The current build of the starter or its latest release, together with the samples in this package. */
record Build(String name, ClassLoader classLoader) {

    static final String APPLICATION = "box-office";

    static final Build CURRENT = new Build("current build", Build.class.getClassLoader());

    /** The only release that may run beside the current build. All other libraries come from this module. */
    static final Build RELEASED = released(Format.latest().release());

    private static Build released(String release) {
        Path jars = Path.of("released", release);
        return new Build(release, new ReleasedClasses(new URL[] {
            toUrl(jars.resolve("coordination-core.jar")),
            toUrl(jars.resolve("coordination-spring-boot-starter.jar")),
            Sample.class.getProtectionDomain().getCodeSource().getLocation()
        }));
    }

    private static URL toUrl(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException ex) {
            throw new IllegalArgumentException(ex);
        }
    }

    void write(Sample sample, Store store) throws Exception {
        run("write", sample, store);
    }

    void check(Sample sample, Store store) throws Exception {
        run("check", sample, store);
    }

    private void run(String step, Sample sample, Store store) throws Exception {
        Object unused = call(Sample.class, step, sample.name(), store.connections(), APPLICATION);
    }

    /** Calls a static method on this build's version of a class. The method name must be unique in the class. */
    @Nullable
    Object call(Class<?> type, String name, Object... arguments) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader original = thread.getContextClassLoader();
        // Spring loads the Redis scripts and the auto-configurations through the context class loader
        thread.setContextClassLoader(classLoader);
        try {
            Method method = Stream.of(classLoader.loadClass(type.getName()).getDeclaredMethods())
                    .filter(candidate -> candidate.getName().equals(name))
                    .findAny()
                    .orElseThrow();
            method.setAccessible(true);
            return method.invoke(null, arguments);
        } catch (InvocationTargetException ex) {
            throw new AssertionError(ex.getCause().getMessage(), ex.getCause());
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** Loads all of the starter's classes from the released jars, and none from the current build. */
    private static final class ReleasedClasses extends URLClassLoader {

        ReleasedClasses(URL[] jars) {
            super(jars, Build.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.coordination.")) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }

        @Override
        public @Nullable URL getResource(String name) {
            return name.startsWith("io/coordination/") ? findResource(name) : super.getResource(name);
        }

        /** Hides the current build's lists of auto-configurations and factories. */
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            String currentStarter = JobTable.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .getPath();
            return Collections.enumeration(Collections.list(super.getResources(name)).stream()
                    .filter(url -> !url.getPath().contains(currentStarter))
                    .toList());
        }
    }
}
