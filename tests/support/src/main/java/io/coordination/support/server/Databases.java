package io.coordination.support.server;

/** Chooses the databases for a test that starts an application on each. */
public final class Databases {

    private Databases() {}

    /**
     * Whether such a test runs only on PostgreSQL, as it does in a plain {@code mvn verify}. It runs on all its databases
     * with {@code -Dtest.databases=all}, in the system tests, and if {@code -Dtest} names it.
     */
    public static boolean areReduced() {
        return !ServerProgram.isEnabled()
                && System.getProperty("test") == null
                && !"all".equals(System.getProperty("test.databases"));
    }
}
