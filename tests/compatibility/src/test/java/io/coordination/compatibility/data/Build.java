package io.coordination.compatibility.data;

import io.coordination.jdbc.JobTable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The product as it is today, or as it was released, with the samples of this package.
 *
 * @param application owner of its rows in tables that have a column for it; empty if the release does not know that column
 */
record Build(String name, ClassLoader classes, String application) {

    static final String APPLICATION = "box-office";

    static final Build TODAY = new Build("today's product", Build.class.getClassLoader(), APPLICATION);

    /** A build with the jars of a release. It has all other libraries from this module. */
    static Build released(String release, String application) throws IOException {
        Path jars = Path.of("released", release);
        return new Build(
                release,
                new ReleasedClasses(new URL[] {
                    jars.resolve("coordination-core.jar").toUri().toURL(),
                    jars.resolve("coordination-spring-boot-starter.jar").toUri().toURL(),
                    Sample.class.getProtectionDomain().getCodeSource().getLocation()
                }),
                application);
    }

    void write(Sample sample, Store store) throws Exception {
        run("write", sample, store);
    }

    void check(Sample sample, Store store) throws Exception {
        run("check", sample, store);
    }

    private void run(String step, Sample sample, Store store) throws Exception {
        Object unused = call(Sample.class, step, sample.name(), store.connections(), application);
    }

    /** Calls a static method of this build's copy of a class. No other method of the class has that name. */
    @Nullable
    Object call(Class<?> type, String name, Object... arguments) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader usual = thread.getContextClassLoader();
        // Spring reads the scripts for Redis, and the auto-configurations, through it
        thread.setContextClassLoader(classes);
        try {
            Method method = Stream.of(classes.loadClass(type.getName()).getDeclaredMethods())
                    .filter(each -> each.getName().equals(name))
                    .findAny()
                    .orElseThrow();
            method.setAccessible(true);
            return method.invoke(null, arguments);
        } catch (InvocationTargetException failed) {
            throw new AssertionError(failed.getCause().getMessage(), failed.getCause());
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** Has everything of ours from its own jars, and nothing of today's. */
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

        /** Hides the lists of today's auto-configurations and factories. */
        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            String todaysStarter = JobTable.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .getPath();
            return Collections.enumeration(Collections.list(super.getResources(name)).stream()
                    .filter(url -> !url.getPath().contains(todaysStarter))
                    .toList());
        }
    }
}
