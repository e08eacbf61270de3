package org.systole.pvfs2.command.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The options and sections that the OrangeFS 2.10 server knows, and where it accepts each. */
final class Pvfs2Options {
    /** The section of what is outside all sections. */
    static final String TOP = "";

    private static final Map<String, String> BY_SECTIONS = Map.ofEntries(
            Map.entry(TOP, "<Defaults> <Aliases> <ServerOptions> <FileSystem>"),
            Map.entry(
                    "Defaults",
                    "TCPBufferSend TCPBufferReceive ClientJobBMITimeoutSecs ClientJobFlowTimeoutSecs ClientRetryLimit"
                            + " ClientRetryDelayMilliSecs PerfUpdateHistory PerfUpdateInterval BMIModules FlowModules"
                            + " TroveMethod"),
            Map.entry(
                    "Defaults ServerOptions",
                    "TroveMaxConcurrentIO LogFile LogType LogStamp EventLogging EnableTracing UnexpectedRequests"
                            + " StorageSpace DataStorageSpace MetadataStorageSpace TCPBindSpecific DBMaxSize"
                            + " ServerJobBMITimeoutSecs ServerJobFlowTimeoutSecs PrecreateBatchSize"
                            + " PrecreateLowThreshold <Security>"),
            Map.entry("Defaults ServerOptions Security", "KeyStore ServerKey CAFile UserCertDN UserCertExp"),
            Map.entry("ServerOptions", "Server"),
            Map.entry("Aliases", "Alias"),
            Map.entry(
                    "FileSystem",
                    "Name ID RootHandle FileStuffing FlowBufferSizeBytes FlowBuffersPerFlow DefaultNumDFiles SecretKey"
                            + " SmallFileSize TreeWidth TreeThreshold DistrDirServersInitial DistrDirServersMax"
                            + " DistrDirSplitSize <StorageHints> <MetaHandleRanges> <DataHandleRanges> <Distribution>"
                            + " <ExportOptions>"),
            Map.entry("MetaHandleRanges DataHandleRanges", "Range"),
            Map.entry(
                    "StorageHints",
                    "TroveSyncMeta TroveSyncData TroveMethod HandleRecycleTimeoutSecs AttrCacheKeywords AttrCacheSize"
                            + " AttrCacheMaxNumElems DBCacheSizeBytes DBCacheType DBMaxSize ImmediateCompletion"
                            + " CoalescingHighWatermark CoalescingLowWatermark DirectIOThreadNum DirectIOOpsPerQueue"
                            + " DirectIOTimeout"),
            Map.entry("Distribution", "Name Param Value"),
            Map.entry("ExportOptions", "RootSquash RootSquashExceptions ReadOnly AllSquash AnonUID AnonGID"),
            Map.entry(
                    "Security",
                    "TrustedPorts TrustedNetwork TurnOffTimeouts CredentialTimeoutSecs CapabilityTimeoutSecs"
                            + " CredentialCacheTimeoutSecs CapabilityCacheTimeoutSecs CertificateCacheTimeoutSecs <LDAP>"),
            Map.entry(
                    "LDAP",
                    "Hosts BindDN BindPassword SearchMode SearchRoot SearchClass SearchAttr SearchScope UIDAttr GIDAttr"
                            + " SearchTimeoutSecs"));

    private static final SortedMap<String, List<String>> SECTIONS = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        new TreeMap<>(BY_SECTIONS)
                .forEach((sections, names) -> List.of(names.split(" "))
                        .forEach(name -> SECTIONS.computeIfAbsent(name, any -> new ArrayList<>())
                                .addAll(List.of(sections.split(" ", -1)))));
    }

    private Pvfs2Options() {}

    /** Where the option or start tag may be; empty for an unknown one. */
    static List<String> sectionsOf(String name) {
        return List.copyOf(SECTIONS.getOrDefault(name, List.of()));
    }

    static List<String> names() {
        return List.copyOf(SECTIONS.keySet());
    }
}
