package io.coordination.spring.page;

import io.coordination.channel.Channel;
import io.coordination.durable.DurableListeners;
import io.coordination.job.ScheduledJobs;
import io.coordination.journal.DurableOperations;
import io.coordination.lock.DistributedLockManager;
import io.coordination.runtime.SecureNonces;
import io.coordination.spring.actuate.DurableOrders;
import io.coordination.spring.actuate.DurableView;
import io.coordination.spring.actuate.JobsView;
import io.coordination.spring.actuate.JournalReport;
import io.coordination.spring.actuate.JournalView;
import io.coordination.spring.actuate.Operator;
import io.coordination.spring.actuate.RunJobEndpoint;
import io.coordination.spring.actuate.StuckOperationsEndpoint;
import io.coordination.spring.message.JsonLibrary;
import io.coordination.spring.page.Question.Answer;
import io.coordination.spring.page.Snapshot.Action;
import io.coordination.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.context.ApplicationContext;

/** Shows all instances: HTML for browsers, JSON for programs. */
@WebEndpoint(id = CoordinationPageEndpoint.ID)
@RegisterReflectionForBinding({Overview.class, Question.class, Answer.class})
public final class CoordinationPageEndpoint {
    static final String ID = "coordinationpage";

    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final Duration FOR_AN_ACTION = Duration.ofSeconds(10);
    private static final int MOST_AWAITED = 16;
    private static final int LONGEST_ARGUMENT = 1_024;

    private final String node;
    private final PageSettings settings;
    private final Instances instances;
    private final @Nullable String token;
    private final @Nullable DurableView durable;
    private final @Nullable JournalView journal;

    /** Answers other instances from now on, as far as the access to this endpoint permits. */
    public CoordinationPageEndpoint(
            String node,
            PageSettings settings,
            ApplicationContext beans,
            @Nullable Channel channel,
            Timeline timeline) {
        this.node = node;
        this.settings = settings;
        Access access = access(beans);
        token = settings.actions() && access == Access.UNRESTRICTED ? new SecureNonces().hex() : null;
        DistributedLockManager locks = beans.getBean(DistributedLockManager.class);
        SnapshotReader own = new SnapshotReader(
                node,
                beans.getEnvironment().getProperty("spring.application.version", "unknown"),
                beans,
                settings,
                new LockReader(node, locks, settings, timeline, beans.getBean(OpenTransactions.class)),
                token);
        DurableListeners listeners =
                beans.getBeanProvider(DurableListeners.class).getIfUnique();
        durable = listeners == null
                ? null
                : new DurableView(listeners, beans.getBean(TimeSource.class), settings.hideData());
        DurableOrders orders = listeners == null ? null : new DurableOrders(listeners, beans, settings.hideData());
        DurableOperations operations =
                beans.getBeanProvider(DurableOperations.class).getIfUnique();
        journal = operations == null
                ? null
                : new JournalView(operations, beans.getBean(TimeSource.class), settings.hideData());
        StuckOperationsEndpoint stuck =
                operations == null ? null : new StuckOperationsEndpoint(operations, beans, settings.hideData());
        ScheduledJobs jobs = beans.getBeanProvider(ScheduledJobs.class).getIfUnique();
        instances = new Instances(
                access == Access.NONE ? null : channel,
                JsonLibrary.of(beans.getClassLoader()).internalCodec(),
                own,
                jobs == null ? null : new JobsView(jobs, beans.getBean(TimeSource.class), settings.hideData()),
                new Actions(
                        beans,
                        locks,
                        timeline,
                        settings,
                        token,
                        orders,
                        stuck,
                        jobs == null ? null : new RunJobEndpoint(jobs, beans)));
        if (channel != null) {
            Channel.Subscription unused = channel.watch(timeline::changed);
        }
    }

    /** Actuator checks only requests over HTTP. Those of other instances come over the links. */
    private static Access access(ApplicationContext beans) {
        return beans.getBeanProvider(EndpointAccessResolver.class)
                .getIfAvailable(() -> new PropertiesEndpointAccessResolver(beans.getEnvironment()))
                .accessFor(EndpointId.of(ID), Access.UNRESTRICTED);
    }

    /** {@return the state of all instances, to be written as JSON} The search narrows the locks by their name and key. */
    public Object overview(@Nullable String search) {
        return overview(search, null);
    }

    /** {@return the {@linkplain #overview(String) overview}, with the history of the job of this name} */
    @ReadOperation
    @SuppressWarnings({"deprecation", "MultipleNullnessAnnotations"}) // Spring Boot 3 reads only Spring's @Nullable
    public Object overview(
            @org.springframework.lang.Nullable @Nullable String search,
            @org.springframework.lang.Nullable @Nullable String job) {
        String part = bounded(Objects.toString(search, ""));
        String withHistory = bounded(Objects.toString(job, ""));
        List<String> nodes = instances.nodes();
        Map<String, Snapshot> answers = look(nodes, Question.look(part, Set.of()));
        WaitGraph graph = new WaitGraph(answers, settings);
        Set<String> awaited = graph.unexplained(MOST_AWAITED);
        if (!awaited.isEmpty()) {
            answers.putAll(look(graph.likelyHolders(awaited), Question.look(part, awaited)));
            graph = new WaitGraph(answers, settings);
        }
        DurableSection section =
                durable == null ? DurableSection.EMPTY : new DurableSection(durable.report(), node, token);
        JournalReport report = journal == null ? null : journal.report();
        JournalSection operations = report == null ? null : new JournalSection(report, node, token);
        JobSection jobs = new JobSection(JobGroup.ask(instances, answers.values(), node, withHistory));
        return Overview.of(node, nodes, answers, graph, section, operations, jobs, settings);
    }

    private Map<String, Snapshot> look(Collection<String> nodes, Question question) {
        Map<String, Snapshot> snapshots = new TreeMap<>();
        instances
                .ask(nodes, question, PATIENCE)
                .forEach((from, answer) -> snapshots.put(from, Objects.requireNonNull(answer.snapshot())));
        if (token == null) {
            snapshots.replaceAll((from, snapshot) -> snapshot.withoutActions());
        }
        return snapshots;
    }

    /** {@return the page, which loads the overview from its own address} */
    @ReadOperation(produces = "text/html;charset=UTF-8")
    public String page() {
        return PageHtml.forThisRequest();
    }

    /** {@return the outcome of an action that the overview has offered} */
    @WriteOperation
    public Map<String, String> act(String action, String node, String target, String token, SecurityContext security) {
        if (this.token == null) {
            throw refused("Actions are off. " + Actions.HOW_TO_ENABLE);
        }
        Action order = new Action(bounded(action), bounded(node), bounded(target), bounded(token));
        Question question = Question.order(order, Operator.of(security).name());
        Answer answer = instances.ask(List.of(node), question, FOR_AN_ACTION).get(node);
        return Map.of(
                "outcome",
                answer == null
                        ? node + " has not answered. It may still act: watch the timeline."
                        : String.valueOf(answer.outcome()));
    }

    private static String bounded(String argument) {
        if (argument.length() > LONGEST_ARGUMENT) {
            throw refused("An argument has at most " + LONGEST_ARGUMENT + " characters.");
        }
        return argument;
    }

    private static InvalidEndpointRequestException refused(String reason) {
        return new InvalidEndpointRequestException(reason, reason);
    }
}
