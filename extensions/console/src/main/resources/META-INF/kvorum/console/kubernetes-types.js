/**
 * Field names of the commonest Kubernetes objects, as their JSON form has them. A field is number:name:type, and a string if it has
 * no type. []T is a list, {}T a map, and a field without a name is inlined. Fields that are missing here are shown by number.
 */
const FIELDS = {
    ObjectMeta: `1:name 2:generateName 3:namespace 4:selfLink 5:uid 6:resourceVersion 7:generation:int 8:creationTimestamp:time
        9:deletionTimestamp:time 10:deletionGracePeriodSeconds:int 11:labels:{} 12:annotations:{}
        13:ownerReferences:[]OwnerReference 14:finalizers:[] 17:managedFields:[]ManagedFields`,
    OwnerReference: '1:kind 3:name 4:uid 5:apiVersion 6:controller:bool 7:blockOwnerDeletion:bool',
    ManagedFields: '1:manager 2:operation 3:apiVersion 4:time:time 6:fieldsType 7:fieldsV1:wrapped 8:subresource',
    ObjectReference: '1:kind 2:namespace 3:name 4:uid 5:apiVersion 6:resourceVersion 7:fieldPath',
    Name: '1:name',
    LabelSelector: '1:matchLabels:{} 2:matchExpressions:[]Requirement',
    Requirement: '1:key 2:operator 3:values:[]',
    Condition: '1:type 2:status 3:observedGeneration:int 4:lastTransitionTime:time 5:reason 6:message',

    Object: '1:metadata:ObjectMeta',
    ConfigMap: '1:metadata:ObjectMeta 2:data:{} 3:binaryData:{} 4:immutable:bool',
    Secret: '1:metadata:ObjectMeta 2:data:{} 3:type 5:immutable:bool',
    ServiceAccount: `1:metadata:ObjectMeta 2:secrets:[]ObjectReference 3:imagePullSecrets:[]Name
        4:automountServiceAccountToken:bool`,

    Namespace: '1:metadata:ObjectMeta 2:spec:NamespaceSpec 3:status:NamespaceStatus',
    NamespaceSpec: '1:finalizers:[]',
    NamespaceStatus: '1:phase',

    Lease: '1:metadata:ObjectMeta 2:spec:LeaseSpec',
    LeaseSpec: '1:holderIdentity 2:leaseDurationSeconds:int 3:acquireTime:time 4:renewTime:time 5:leaseTransitions:int',

    Event: `1:metadata:ObjectMeta 2:involvedObject:ObjectReference 3:reason 4:message 5:source:EventSource 6:firstTimestamp:time
        7:lastTimestamp:time 8:count:int 9:type 10:eventTime:time 11:series:EventSeries 12:action 13:related:ObjectReference
        14:reportingComponent 15:reportingInstance`,
    EventSource: '1:component 2:host',
    EventSeries: '1:count:int 2:lastObservedTime:time',

    Service: '1:metadata:ObjectMeta 2:spec:ServiceSpec 3:status:ServiceStatus',
    ServiceSpec: `1:ports:[]ServicePort 2:selector:{} 3:clusterIP 4:type 5:externalIPs:[] 7:sessionAffinity 8:loadBalancerIP
        9:loadBalancerSourceRanges:[] 10:externalName 11:externalTrafficPolicy 12:healthCheckNodePort:int
        13:publishNotReadyAddresses:bool 17:ipFamilyPolicy 18:clusterIPs:[] 19:ipFamilies:[]
        20:allocateLoadBalancerNodePorts:bool 21:loadBalancerClass 22:internalTrafficPolicy`,
    ServicePort: '1:name 2:protocol 3:port:int 4:targetPort:intOrString 5:nodePort:int 6:appProtocol',
    ServiceStatus: '1:loadBalancer:LoadBalancer 2:conditions:[]Condition',
    LoadBalancer: '1:ingress:[]Ingress',
    Ingress: '1:ip 2:hostname 3:ipMode',

    Node: '1:metadata:ObjectMeta 2:spec:NodeSpec 3:status:NodeStatus',
    NodeSpec: '1:podCIDR 3:providerID 4:unschedulable:bool 5:taints:[]Taint 7:podCIDRs:[]',
    Taint: '1:key 2:value 3:effect 4:timeAdded:time',
    NodeStatus: `1:capacity:{}wrapped 2:allocatable:{}wrapped 3:phase 4:conditions:[]NodeCondition 5:addresses:[]NodeAddress
        6:daemonEndpoints:DaemonEndpoints 7:nodeInfo:NodeInfo 8:images:[]Image 9:volumesInUse:[]`,
    NodeCondition: '1:type 2:status 3:lastHeartbeatTime:time 4:lastTransitionTime:time 5:reason 6:message',
    NodeAddress: '1:type 2:address',
    DaemonEndpoints: '1:kubeletEndpoint:DaemonEndpoint',
    DaemonEndpoint: '1:Port:int',
    NodeInfo: `1:machineID 2:systemUUID 3:bootID 4:kernelVersion 5:osImage 6:containerRuntimeVersion 7:kubeletVersion
        8:kubeProxyVersion 9:operatingSystem 10:architecture`,
    Image: '1:names:[] 2:sizeBytes:int',

    Pod: '1:metadata:ObjectMeta 2:spec:PodSpec 3:status:PodStatus',
    PodSpec: `1:volumes:[]Volume 2:containers:[]Container 3:restartPolicy 4:terminationGracePeriodSeconds:int
        5:activeDeadlineSeconds:int 6:dnsPolicy 7:nodeSelector:{} 8:serviceAccountName 9:serviceAccount 10:nodeName
        11:hostNetwork:bool 12:hostPID:bool 13:hostIPC:bool 14:securityContext:PodSecurity 15:imagePullSecrets:[]Name 16:hostname
        17:subdomain 18:affinity:Unnamed 19:schedulerName 20:initContainers:[]Container 21:automountServiceAccountToken:bool
        22:tolerations:[]Toleration 24:priorityClassName 25:priority:int 30:enableServiceLinks:bool 31:preemptionPolicy`,
    Unnamed: '',
    PodSecurity: '2:runAsUser:int 3:runAsNonRoot:bool 5:fsGroup:int 6:runAsGroup:int 10:seccompProfile:Seccomp',
    Seccomp: '1:type 2:localhostProfile',
    Toleration: '1:key 2:operator 3:value 4:effect 5:tolerationSeconds:int',
    Volume: '1:name 2::VolumeSource',
    VolumeSource: `1:hostPath:HostPath 2:emptyDir:EmptyDir 6:secret:SecretVolume 10:persistentVolumeClaim:ClaimVolume
        19:configMap:ConfigMapVolume 26:projected:Unnamed`,
    HostPath: '1:path 2:type',
    EmptyDir: '1:medium 2:sizeLimit:wrapped',
    SecretVolume: '1:secretName 3:defaultMode:int 4:optional:bool',
    ClaimVolume: '1:claimName 2:readOnly:bool',
    ConfigMapVolume: '1::Name 3:defaultMode:int 4:optional:bool',
    Container: `1:name 2:image 3:command:[] 4:args:[] 5:workingDir 6:ports:[]ContainerPort 7:env:[]Variable 8:resources:Resources
        9:volumeMounts:[]VolumeMount 10:livenessProbe:Probe 11:readinessProbe:Probe 13:terminationMessagePath 14:imagePullPolicy
        15:securityContext:Security 16:stdin:bool 17:stdinOnce:bool 18:tty:bool 20:terminationMessagePolicy 22:startupProbe:Probe`,
    ContainerPort: '1:name 2:hostPort:int 3:containerPort:int 4:protocol 5:hostIP',
    Variable: '1:name 2:value 3:valueFrom:VariableSource',
    VariableSource: '1:fieldRef:FieldSelector 3:configMapKeyRef:KeySelector 4:secretKeyRef:KeySelector',
    FieldSelector: '1:apiVersion 2:fieldPath',
    KeySelector: '1::Name 2:key 3:optional:bool',
    Resources: '1:limits:{}wrapped 2:requests:{}wrapped',
    VolumeMount: '1:name 2:readOnly:bool 3:mountPath 4:subPath 5:mountPropagation 6:subPathExpr',
    Probe: `1::ProbeHandler 2:initialDelaySeconds:int 3:timeoutSeconds:int 4:periodSeconds:int 5:successThreshold:int
        6:failureThreshold:int`,
    ProbeHandler: '1:exec:Exec 2:httpGet:HttpGet 3:tcpSocket:TcpSocket',
    Exec: '1:command:[]',
    HttpGet: '1:path 2:port:intOrString 3:host 4:scheme',
    TcpSocket: '1:port:intOrString 2:host',
    Security: `1:capabilities:Capabilities 2:privileged:bool 4:runAsUser:int 5:runAsNonRoot:bool 6:readOnlyRootFilesystem:bool
        7:allowPrivilegeEscalation:bool 8:runAsGroup:int 11:seccompProfile:Seccomp`,
    Capabilities: '1:add:[] 2:drop:[]',
    PodStatus: `1:phase 2:conditions:[]PodCondition 3:message 4:reason 5:hostIP 6:podIP 7:startTime:time
        8:containerStatuses:[]ContainerStatus 9:qosClass 10:initContainerStatuses:[]ContainerStatus 11:nominatedNodeName
        12:podIPs:[]Ip 16:hostIPs:[]Ip 17:observedGeneration:int`,
    Ip: '1:ip',
    PodCondition: '1:type 2:status 3:lastProbeTime:time 4:lastTransitionTime:time 5:reason 6:message 7:observedGeneration:int',
    ContainerStatus: `1:name 2:state:ContainerState 3:lastState:ContainerState 4:ready:bool 5:restartCount:int 6:image 7:imageID
        8:containerID 9:started:bool`,
    ContainerState: '1:waiting:Waiting 2:running:Running 3:terminated:Terminated',
    Waiting: '1:reason 2:message',
    Running: '1:startedAt:time',
    Terminated: '1:exitCode:int 2:signal:int 3:reason 4:message 5:startedAt:time 6:finishedAt:time 7:containerID',

    Deployment: '1:metadata:ObjectMeta 2:spec:DeploymentSpec 3:status:DeploymentStatus',
    DeploymentSpec: `1:replicas:int 2:selector:LabelSelector 3:template:PodTemplate 4:strategy:Strategy 5:minReadySeconds:int
        6:revisionHistoryLimit:int 7:paused:bool 9:progressDeadlineSeconds:int`,
    PodTemplate: '1:metadata:ObjectMeta 2:spec:PodSpec',
    Strategy: '1:type 2:rollingUpdate:RollingUpdate',
    RollingUpdate: '1:maxUnavailable:intOrString 2:maxSurge:intOrString',
    DeploymentStatus: `1:observedGeneration:int 2:replicas:int 3:updatedReplicas:int 4:availableReplicas:int
        5:unavailableReplicas:int 6:conditions:[]DeploymentCondition 7:readyReplicas:int`,
    DeploymentCondition: '1:type 2:status 4:reason 5:message 6:lastUpdateTime:time 7:lastTransitionTime:time',
};

/** The same kind in another group or version has other field numbers. */
const KINDS = {
    v1: ['ConfigMap', 'Secret', 'ServiceAccount', 'Namespace', 'Event', 'Service', 'Node', 'Pod'],
    'coordination.k8s.io/v1': ['Lease'],
    'apps/v1': ['Deployment'],
};

/** @returns {string} the type of a stored object; for other kinds, only the metadata is known */
export const typeOf = (apiVersion, kind) =>
    Object.hasOwn(KINDS, apiVersion) && KINDS[apiVersion].includes(kind) ? kind : 'Object';

/** @type {Map<string, Map<number, {name: string, shape: string, type: string}>>} */
export const TYPES = new Map(
    Object.entries(FIELDS).map(([message, fields]) => [
        message,
        new Map(
            Array.from(fields.matchAll(/(\d+):(\w*):?(\[]|{}|)(\w*)/g), ([, number, name, shape, type]) => [
                Number(number),
                {name, shape, type: type || 'string'},
            ]),
        ),
    ]),
);
