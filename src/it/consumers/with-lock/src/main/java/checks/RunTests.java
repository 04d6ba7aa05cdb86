package checks;

import java.io.PrintWriter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs all tests of this module. Its arguments are the URLs of a member and of a database, and a folder with PEM files. */
public class RunTests {
    public static void main(String[] args) {
        System.setProperty("test.node", args[0]);
        System.setProperty("carabiner.client.members", args[0]);
        System.setProperty("spring.datasource.url", args[1]);
        System.setProperty("test.files", args[2]);
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectPackage("app"), DiscoverySelectors.selectPackage("checks"));
        LauncherFactory.create().execute(request.build(), listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out), 6);
        System.out.println("tests passed: " + summary.getTestsSucceededCount() + ", failed: " + summary.getTotalFailureCount());
    }
}
