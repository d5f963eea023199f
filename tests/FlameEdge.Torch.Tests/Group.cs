// libtorch is a download of half a gigabyte, which the other groups do without.
[assembly: Trait("group", "all")]
