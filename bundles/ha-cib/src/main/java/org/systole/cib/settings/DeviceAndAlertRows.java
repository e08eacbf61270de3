package org.systole.cib.settings;

/** The parameters of fence devices and the attributes of alerts, in the format of {@link Setting#parse}. */
final class DeviceAndAlertRows {
    static final String DEVICES = """
            pcmk_host_list | text |  | FenceDeviceSettingsTest#theDriverGetsTheConfiguredPlugAndTheNodeName | The nodes that the device can fence.
            pcmk_host_map | text |  | FenceDeviceSettingsTest#theDriverGetsTheConfiguredPlugAndTheNodeName | The plugs of each node: `node1:1;node2:2,3`, also with `=`.
            pcmk_host_check | {static-list dynamic-list status none} |  | FenceTargetsTest#theHostCheckDecidesWhetherOtherNodesAreTried | How the nodes that the device can fence are determined.
            pcmk_host_argument | text |  | FenceAgentSettingsTest#portIsKeptWhereAnotherParameterIsTheHostArgument | The parameter of the agent that receives the plug; `none` for no such parameter.
            pcmk_delay_base | duration by node | 0 | FencingDelayTest#whatIsAskedForComesBesideWhatTheDevicesSay | A fixed delay before a node is fenced.
            pcmk_delay_max | duration | 0 | FencingDelayTest#whatIsAskedForComesBesideWhatTheDevicesSay | The upper limit of the fixed delay plus a random one.
            pcmk_action_limit | integer | 1 | FencingWorkerTest#aDeviceTakesAsManyCommandsAtOnceAsConfigured | How many commands are sent to the device at once; -1 for no limit.
            stonith-timeout | duration |  | FenceDeviceSettingsTest#theDriverGetsTheTimeoutOfTheAction | An older way to set the timeouts of `off`, `on` and `reboot` together.
            pcmk_arg_map | text |  | no effect | It is obsolete; use pcmk_host_argument.
            pcmk_off_cmd pcmk_on_cmd pcmk_reboot_cmd pcmk_list_cmd pcmk_monitor_cmd pcmk_status_cmd | text |  | no effect | It is obsolete; use the name that ends in _action.
            pcmk_poweroff_action pcmk_poweroff_cmd pcmk_poweroff_timeout pcmk_poweroff_retries | text |  | no effect | It is obsolete; use the name that begins with pcmk_off.
            pcmk_metadata_action pcmk_metadata_cmd pcmk_metadata_timeout pcmk_metadata_retries | text |  | no effect | An agent is always called with the action metadata.
            priority | text |  | no effect | Devices are tried in the order of the configuration, or in the order of the fencing topology.
            pcmk_reboot_action | text | reboot | FenceDeviceSettingsTest#theRebootActionTakesThePlaceOfOffInAReboot | An action that replaces the whole reboot; `off` leaves the node off.
            pcmk_reboot_timeout | duration |  | FenceDeviceSettingsTest#theDriverGetsTheTimeoutOfTheAction | The timeout of the `off` of a reboot; by default `pcmk_off_timeout`.
            pcmk_reboot_retries | count |  | FenceDeviceSettingsTest#aFailingCommandIsTriedAsOftenAsConfigured | The maximum number of attempts for the `off` of a reboot; by default `pcmk_off_retries`.
            pcmk_off_action | text | off | FenceAgentSettingsTest#configuredActionsReplaceTheStandardOnes | The action that is passed to the agent instead of `off`.
            pcmk_off_timeout | duration |  | FenceDeviceSettingsTest#theDriverGetsTheTimeoutOfTheAction | The timeout of `off`; [Fencing](../how-to/fencing.md) explains the default.
            pcmk_off_retries | count | 2 | FenceDeviceSettingsTest#aFailingCommandIsTriedAsOftenAsConfigured | The maximum number of attempts for `off`.
            pcmk_on_action | text | on | FenceAgentSettingsTest#configuredActionsReplaceTheStandardOnes | The action that is passed to the agent instead of `on`.
            pcmk_on_timeout | duration |  | FenceDeviceSettingsTest#providesOrRequiresHasTheNodeUnfencedBeforeAnythingStarts | The timeout of `on`; [Fencing](../how-to/fencing.md) explains the default.
            pcmk_on_retries | count | 2 | FenceDeviceSettingsTest#unfencingIsTriedAsOftenAsConfigured | The maximum number of attempts for `on`.
            pcmk_list_action | text | list | FenceAgentSettingsTest#configuredActionsReplaceTheStandardOnes | The action that is passed to the agent instead of `list`.
            pcmk_list_timeout | duration |  | FenceDeviceSettingsTest#queriesHaveTheirOwnTimeoutAndRetries | The timeout of `list`; [Fencing](../how-to/fencing.md) explains the default.
            pcmk_list_retries | count | 2 | FenceDeviceSettingsTest#queriesHaveTheirOwnTimeoutAndRetries | The maximum number of attempts for `list`.
            pcmk_monitor_action | text | monitor | FenceAgentSettingsTest#configuredActionsReplaceTheStandardOnes | The action that is passed to the agent instead of `monitor`.
            pcmk_monitor_timeout | duration |  | FenceDeviceSettingsTest#queriesHaveTheirOwnTimeoutAndRetries | The timeout of `monitor`; [Fencing](../how-to/fencing.md) explains the default.
            pcmk_monitor_retries | count | 2 | FenceDeviceSettingsTest#queriesHaveTheirOwnTimeoutAndRetries | The maximum number of attempts for `monitor`.
            pcmk_status_action | text | status | FenceAgentSettingsTest#configuredActionsReplaceTheStandardOnes | The action that is passed to the agent instead of `status`.
            pcmk_status_timeout | duration |  | FenceAgentSettingsTest#theCommandGetsTheWholeTimeoutAndEachReadingItsOwn | The timeout of `status`; [Fencing](../how-to/fencing.md) explains the default.
            pcmk_status_retries | count | 2 | FenceDeviceSettingsTest#queriesHaveTheirOwnTimeoutAndRetries | The maximum number of attempts for `status`.
            """;

    static final String ALERTS = """
            enabled | boolean | true | SelectionTest#withoutAChoiceEverythingIsTold | Whether events are delivered.
            timeout | duration | 30s | AlertAgentsTest#anAgentIsKilledAtItsTimeoutAndAFailureIsNotRepeated | The time after which a delivery counts as failed.
            timestamp-format | text | %H:%M:%S.%06N | AlertAgentsIT#sampleAgentsReceivePacemakersEvents | The format of `CRM_alert_timestamp`. Only for alert agents, not for notifiers.
            kinds | text |  | AlertAgentsIT#sampleAgentsReceivePacemakersEvents | Delivers only these kinds of events.
            nodes | text |  | AlertWorkerTest#nobodyIsToldWhatHeDidNotChoose | Delivers only events about these nodes.
            resources | text |  | SelectionTest#nodesAndResourcesAreForEventsThatHaveOne | Delivers only events about these resources.
            severity | {info warning critical} |  | SelectionTest#kindsAndSeverityNarrowItDown | Delivers only events of at least this severity.
            digest | duration |  | AlertWorkerTest#whatHappensSoonAfterEachOtherComesAsOneMessageUnlessItIsUrgent | Combines the events within this period into one message. Only for notifiers, not for alert agents.
            """;

    private DeviceAndAlertRows() {}
}
