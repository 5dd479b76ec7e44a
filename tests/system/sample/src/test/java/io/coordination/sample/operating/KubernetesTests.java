package io.coordination.sample.operating;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.validation.MapBindingResult;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/** Validates the Kubernetes manifests as far as that is possible without a cluster. */
class KubernetesTests {

    private static final Map<String, Class<?>> KINDS = Stream.of(
                    ConfigMap.class, Service.class, StatefulSet.class, Deployment.class, PodDisruptionBudget.class)
            .collect(Collectors.toMap(Class::getSimpleName, type -> type));

    private static final JsonMapper STRICT_MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .annotationIntrospector(new NoAnySetterIntrospector())
            .build();

    @ParameterizedTest
    @ValueSource(strings = {"application.yaml", "workers.yaml"})
    void allFieldsExistAndHaveTheRightType(String file) {
        List<JsonNode> resources = DeploymentFiles.readYaml("kubernetes/" + file);

        assertThat(resources).isNotEmpty().allSatisfy(resource -> {
            Class<?> kind = KINDS.get(resource.path("kind").asString());
            assertThat(STRICT_MAPPER.treeToValue(resource, kind)).isNotNull();
        });
    }

    @Test
    void memberListMatchesStatefulSetPods() {
        StatefulSet statefulSet = firstResource(StatefulSet.class);
        String name = statefulSet.getMetadata().getName();
        String configuration = firstResource(ConfigMap.class).getData().get("application.yml");

        List<String> voters = IntStream.range(0, statefulSet.getSpec().getReplicas())
                .mapToObj(ordinal -> name + "-" + ordinal)
                .toList();

        assertThat(voters).allSatisfy(voter -> {
            CoordinationProperties properties = properties(configuration, voter);
            assertThat(properties.peers().members()).containsOnlyKeys(voters);
            assertThat(properties.peers().members().get(voter))
                    .isEqualTo("ws://" + voter + "." + statefulSet.getSpec().getServiceName() + ":8090");
        });
    }

    private static <T> T firstResource(Class<T> kind) {
        return DeploymentFiles.readYaml("kubernetes/application.yaml").stream()
                .filter(resource -> resource.path("kind").asString().equals(kind.getSimpleName()))
                .map(resource -> STRICT_MAPPER.treeToValue(resource, kind))
                .findFirst()
                .orElseThrow();
    }

    /** Binds and validates the configuration as an instance does at startup. */
    private static CoordinationProperties properties(String configuration, String node) {
        var yaml = new YamlPropertiesFactoryBean();
        yaml.setResources(new ByteArrayResource(configuration.getBytes(StandardCharsets.UTF_8)));
        var values = new Properties();
        values.putAll(yaml.getObject());
        values.put("coordination.node-id", node);
        values.put("coordination.peers.secret", "a test secret of sufficient length");
        CoordinationProperties properties = new Binder(new MapConfigurationPropertySource(values))
                .bind(
                        "coordination",
                        Bindable.of(CoordinationProperties.class),
                        new NoUnboundElementsBindHandler(BindHandler.DEFAULT))
                .get();
        var errors = new MapBindingResult(new HashMap<>(), "coordination");
        properties.validate(properties, errors);
        assertThat(errors.getAllErrors()).isEmpty();
        return properties;
    }

    /** Disables the any-setters of the Kubernetes model, which would accept unknown fields. */
    private static final class NoAnySetterIntrospector extends JacksonAnnotationIntrospector {

        private static final long serialVersionUID = 1L;

        @Override
        public Boolean hasAnySetter(MapperConfig<?> config, Annotated annotated) {
            return false;
        }
    }
}
