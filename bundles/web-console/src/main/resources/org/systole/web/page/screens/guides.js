// The guided set-ups. Each turns its fields into the members of one group, in the order in which they start.

const ADDRESS = [
  { name: "ip", label: "IP address", required: true, description: "An unused address in the nodes' network. It moves with the service." },
];
const disk = (required) => [
  { name: "device", label: "Shared disk", required, description: "A formatted disk that all nodes see, such as LABEL=data or /dev/disk/by-id/…" },
  { name: "directory", label: "Mount point", required, description: "Where the active node mounts the disk." },
];

const address = ({ ip }) => ({ suffix: "address", agent: "ocf:heartbeat:IPaddr2", parameters: { ip } });
const mount = ({ device, directory }) => ({ suffix: "disk", agent: "ocf:heartbeat:Filesystem", parameters: { device, directory } });

const WEB_SERVERS = ["systemd:nginx", "systemd:apache2", "systemd:httpd", "ocf:heartbeat:nginx", "ocf:heartbeat:apache"];
// The agent's validation rejects the URL that it derives from a configuration without a status page.
const NGINX = { status10url: "http://localhost/" };

export const GUIDES = [
  {
    title: "IP address",
    summary: "An address that moves between nodes.",
    fields: () => ADDRESS,
    members: (values) => [address(values)],
  },
  {
    title: "File system",
    summary: "A shared disk, mounted on one node at a time.",
    fields: () => disk(true),
    members: (values) => [mount(values)],
  },
  {
    title: "Web server",
    summary: "nginx or Apache with an address, and optionally a disk.",
    fields: (agents) => [...ADDRESS, {
      name: "server", label: "Server", required: true, options: WEB_SERVERS.filter((agent) => agents.includes(agent)),
      description: "Install it on every node, and disable its start at boot.",
    }, ...disk(false)],
    members: (values) => [...(values.device || values.directory ? [mount(values)] : []), address(values),
      { suffix: "server", agent: values.server, parameters: values.server === "ocf:heartbeat:nginx" ? NGINX : {} }],
  },
  {
    title: "NFS export",
    summary: "A disk, the NFS server, an export and an address. A cluster can have one NFS server.",
    fields: () => [...ADDRESS, ...disk(true),
      { name: "exported", label: "Exported directory", required: true, description: "An existing directory on the disk, relative to the mount point." },
      { name: "clients", parameter: "clientspec", label: "Clients", required: true, description: "A host or a network, such as 192.0.2.0/24." }],
    // The address comes last, so that clients never reach a server that lacks the export.
    members: (values) => [
      mount(values),
      { suffix: "server", agent: "ocf:heartbeat:nfsserver", parameters: { nfs_shared_infodir: `${values.directory}/nfsinfo` } },
      {
        suffix: "export", agent: "ocf:heartbeat:exportfs",
        parameters: { directory: `${values.directory}/${values.exported}`, clientspec: values.clients, options: "rw,sync", fsid: "1" },
      },
      address(values),
    ],
  },
  {
    title: "PVFS2 server",
    summary: "One server of a PVFS2 or OrangeFS file system.",
    fields: () => [...ADDRESS, ...disk(true),
      { name: "fsconfig", label: "Configuration file", required: true, value: "/etc/pvfs2/pvfs2-fs.conf", description: "The same path on every node." },
      { name: "alias", label: "Alias", required: true, description: "The server's alias in that file, which must have this address." },
      { name: "create", parameter: "create_storage", label: "Initialize an empty disk", options: ["no", "yes"], description: "Set create_storage to no after the first start." }],
    members: (values) => [address(values), mount(values), {
      suffix: "server", agent: "ocf:external:PVFS2",
      parameters: { fsconfig: values.fsconfig, alias: values.alias, ip: values.ip, storage_mount: values.directory, create_storage: values.create },
    }],
  },
];
